using FlameEdge.Diagnostics;
using FlameEdge.State;
using FlameEdge.Testing;

namespace FlameEdge.Tests.State;

public sealed class BlobPackTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();
    private readonly Random _random = new(57);

    private string PackFile => Path.Combine(_folder.Path, "updates");

    [Fact]
    public void Every_blob_that_is_not_deleted_survives_other_writes_and_restarts()
    {
        var pack = new BlobPack(PackFile);
        List<(PackedName Name, byte[] Content)> kept = [];
        for (var step = 1; step <= 600; step++)
        {
            kept.Add(Add(pack, _random.Next(2) == 0 ? _random.Next(30_000) : _random.Next(4062, 4067)));
            while (kept.Count > _random.Next(3, 12))
            {
                var index = _random.Next(kept.Count);
                pack.Delete(kept[index].Name);
                kept.RemoveAt(index);
            }

            pack = step % 20 == 0 ? new(PackFile) : pack;
            Assert.All(kept, blob => Assert.Equal(blob.Content, pack.Read(blob.Name)));
        }
    }

    [Fact]
    public void Rounds_reuse_the_space_and_the_file_goes_with_its_last_blob()
    {
        var pack = new BlobPack(PackFile);
        var last = Add(pack, 100_000).Name;
        for (var round = 0; round < 20; round++)
        {
            var next = Add(pack, 100_000).Name;
            pack.Delete(last);
            last = next;
        }

        pack.Trim();
        Assert.Equal(102_400 + 32 + 100_000, new FileInfo(PackFile).Length);
        pack.Delete(last);
        pack.Trim();
        Assert.False(File.Exists(PackFile));
    }

    [Fact]
    public void A_changed_bit_or_a_cut_loses_only_the_blob_that_it_hits()
    {
        var pack = new BlobPack(PackFile);
        var whole = Add(pack, 100);
        var hit = Add(pack, 8);
        var bytes = File.ReadAllBytes(PackFile);
        for (var bit = 8 * hit.Name.Offset; bit < 8 * bytes.Length; bit += 3)
        {
            var changed = bytes.ToArray();
            changed[bit / 8] ^= (byte)(1 << (bit % 8));
            foreach (var damaged in new[] { changed, bytes[..(bit / 8)] })
            {
                File.WriteAllBytes(PackFile, damaged);
                pack = new(PackFile);
                var added = Add(pack, 5000);

                Assert.Null(pack.Read(hit.Name));
                Assert.Equal(whole.Content, pack.Read(whole.Name));
                Assert.Equal(added.Content, pack.Read(added.Name));
            }
        }
    }

    [Fact]
    public void It_takes_no_blob_above_1_MiB_and_at_most_64_MiB()
    {
        var pack = new BlobPack(PackFile);
        var content = new byte[(1 << 20) + 1];

        Assert.Null(pack.TryAdd(new(content)));
        Assert.Equal(63, Enumerable.Range(0, 70).Count(_ => pack.TryAdd(new(content, 0, 1 << 20)) is not null));
    }

    [Fact]
    public void A_full_disk_is_reported_and_the_next_write_works()
    {
        Assert.SkipUnless(File.Exists("/dev/full"), "this system has no /dev/full");
        var pack = new BlobPack(PackFile);
        File.CreateSymbolicLink(PackFile, "/dev/full");

        Assert.Contains(PackFile, Assert.Throws<StateException>(() => Add(pack, 20_000)).Message, StringComparison.Ordinal);

        File.Delete(PackFile);
        var added = Add(pack, 20_000);
        pack.Flush();
        Assert.Equal(added.Name, PackedName.Parse(Assert.Single(pack.Names())));
    }

    public void Dispose() => _folder.Dispose();

    private (PackedName Name, byte[] Content) Add(BlobPack pack, int length)
    {
        var content = new byte[length];
        _random.NextBytes(content);
        return (Assert.NotNull(pack.TryAdd(new(content))), content);
    }
}
