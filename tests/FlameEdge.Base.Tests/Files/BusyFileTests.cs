using FlameEdge.Files;
using FlameEdge.State;

namespace FlameEdge.Tests.Files;

public sealed class BusyFileTests
{
    private TimeSpan _waited;

    [Fact]
    public void A_change_is_repeated_until_the_reader_has_closed_the_file()
    {
        Queue<Exception> refusals = new([new UnauthorizedAccessException(), new IOException("in use", unchecked((int)0x80070020))]);

        Repeat(() => refusals.TryDequeue(out var refusal) ? throw refusal : 0);

        Assert.Equal(TimeSpan.FromMilliseconds(40), _waited);
    }

    [Fact]
    public void After_five_seconds_the_error_names_another_program()
    {
        var error = Assert.Throws<FileInUseException>(() => Repeat(static () => throw new UnauthorizedAccessException("Denied.")));

        Assert.Equal(TimeSpan.FromSeconds(5), _waited);
        Assert.StartsWith(
            "a.onnx cannot be written: Denied. Another program may have the file open. Close it there",
            DurableFile.Unwritable("a.onnx", error).Message,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void Another_error_is_not_repeated()
    {
        Assert.Throws<FileNotFoundException>(() => Repeat(static () => throw new FileNotFoundException()));

        Assert.Equal(TimeSpan.Zero, _waited);
    }

    private void Repeat(Func<int> change) => BusyFile.Repeat(change, pause => _waited += pause);
}
