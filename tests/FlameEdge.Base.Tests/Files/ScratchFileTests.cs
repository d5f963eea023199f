using FlameEdge.Files;
using FlameEdge.Testing;

namespace FlameEdge.Tests.Files;

public sealed class ScratchFileTests
{
    [Fact]
    public void Bytes_beyond_the_limit_are_not_written_and_no_file_stays()
    {
        using var folder = new TemporaryFolder();
        using (var file = new ScratchFile(folder.Path, static error => error) { RequireSize = RequireFive })
        {
            file.Append("abc"u8);
            file.Append("de"u8);
            Assert.Throws<ArgumentOutOfRangeException>(() => file.Append("f"u8));

            using var reader = new StreamReader(file.OpenRead(start: 1));
            Assert.Equal("bcde", reader.ReadToEnd());
        }

        Assert.Empty(Directory.GetFileSystemEntries(folder.Path));

        static void RequireFive(long bytes) => ArgumentOutOfRangeException.ThrowIfGreaterThan(bytes, 5);
    }

    [Fact]
    public void A_missing_folder_gives_the_exception_of_the_caller()
    {
        using var folder = new TemporaryFolder();

        var error = Assert.Throws<InvalidDataException>(() =>
            new ScratchFile(folder["missing"], static cause => new InvalidDataException("no room", cause))
        );

        Assert.IsType<DirectoryNotFoundException>(error.InnerException);
    }
}
