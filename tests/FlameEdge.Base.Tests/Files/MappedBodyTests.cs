using FlameEdge.Files;
using FlameEdge.Testing;

namespace FlameEdge.Tests.Files;

public sealed class MappedBodyTests
{
    [Fact]
    public void A_disposed_body_keeps_pinned_memory_and_refuses_later_readers()
    {
        using var folder = new TemporaryFolder();
        File.WriteAllBytes(folder["body"], [1, 2, 3]);
        using var file = File.OpenHandle(folder["body"]);
        var body = new MappedBody(file, 3);
        var memory = body.ToSequence().First;
        using var pin = memory.Pin();
        var bytes = memory.Span;

        body.Dispose();
        body.Dispose();

        Assert.Equal([1, 2, 3], bytes.ToArray());
        Assert.Throws<ObjectDisposedException>(() => memory.ToArray());
        Assert.Throws<ObjectDisposedException>(() => memory.Pin());
    }
}
