using FlameEdge.Control.Content;
using FlameEdge.State;
using FlameEdge.Testing;

namespace FlameEdge.Tests.Control.Content;

public class ContentMemoryTests
{
    [Theory]
    [InlineData(ContentMemory.LargeBytes, 1, 1)]
    [InlineData(1000, 3, 0)]
    public async Task Only_large_content_is_shared_by_its_readers_and_causes_a_collection(int bytes, int copies, int collections)
    {
        using var folder = new TemporaryFolder();
        var blobs = new FileBlobStore(folder.Path);
        var hash = await blobs.PutAsync(new(new byte[bytes]), CancellationToken.None);
        var collected = 0;
        var memory = new ContentMemory(blobs, () => Task.FromResult(++collected));

        var read = await Task.WhenAll(Enumerable.Range(0, 3).Select(_ => memory.ReadAsync(hash, CancellationToken.None).AsTask()));

        Assert.All(read, content => Assert.Equal(bytes, content?.Length));
        Assert.Equal((copies, collections), (read.Distinct().Count(), collected));
        Assert.Null(await memory.ReadAsync(new string('0', 64), CancellationToken.None));
    }
}
