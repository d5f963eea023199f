using System.Text.Json.Serialization.Metadata;
using FlameEdge.Control.Content;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Controlling;

namespace FlameEdge.Control.Jobs.Storing;

/// <summary>Stores a long list in pages. A page keeps its first item, so adding or removing an item changes only its own page.</summary>
/// <param name="json">Writes a page.</param>
/// <param name="nameOf">The name of an item, unique in the list.</param>
/// <param name="copy">Makes a copy of an item that later changes do not affect.</param>
/// <param name="isSame">True if two items are stored alike.</param>
internal sealed class PagedList<T>(JsonTypeInfo<List<T>> json, Func<T, string> nameOf, Func<T, T> copy, Func<T, T, bool> isSame)
{
    // A page of workers has about 70 kB, so writing it costs little more than its fsync.
    private const int PageSize = 256;
    private Dictionary<string, Page> _pages = new(StringComparer.Ordinal);

    /// <summary>Adds the pages that have changed to the content to store.</summary>
    /// <returns>The SHA-256 of all pages; none for a list that fits into one.</returns>
    public List<string> Store(List<T> items, Effects effects)
    {
        var pages = new Dictionary<string, Page>(StringComparer.Ordinal);
        List<string> hashes = [];
        foreach (var part in items.Count > PageSize ? Cut(items) : [])
        {
            var name = nameOf(part[0]);
            var page = _pages.GetValueOrDefault(name) is { } known && IsCurrent(known, part) ? known : Write(part, effects);
            pages[name] = page;
            hashes.Add(page.Hash);
        }

        _pages = pages;
        return hashes;
    }

    // Cuts the list where the stored pages begin, and evenly divides any part that has grown too long.
    private IEnumerable<List<T>> Cut(List<T> items)
    {
        var start = 0;
        for (var end = 1; end <= items.Count; end++)
        {
            if (end < items.Count && !_pages.ContainsKey(nameOf(items[end])))
            {
                continue;
            }

            for (var parts = (end - start + PageSize - 1) / PageSize; parts > 0; parts--)
            {
                var length = (end - start) / parts;
                yield return items.GetRange(start, length);
                start += length;
            }
        }
    }

    private bool IsCurrent(Page page, List<T> items) =>
        page.Items.Count == items.Count && page.Items.Zip(items, isSame).All(static same => same);

    private Page Write(List<T> items, Effects effects)
    {
        var content = FleetJson.Write(items, json);
        var hash = ContentExchange.HashOf(content);
        effects.Content.Add((hash, content));
        return new(hash, [.. items.Select(copy)]);
    }

    private sealed record Page(string Hash, List<T> Items);
}
