using System.Text;
using FlameEdge.State;
using LiteDB;

namespace FlameEdge.LiteDb;

/// <summary>Removes the update files that a crash has left. A worker removes its own, but not if its part of the job is over.</summary>
internal static class UnusedUpdates
{
    /// <summary>Removes each update that no document names. Call it before the first worker starts.</summary>
    /// <param name="blobs">The folder with a folder for each worker.</param>
    public static void Remove(string blobs, LiteDatabase database)
    {
        HashSet<string>? named = null;
        foreach (var folder in Directory.Exists(blobs) ? Directory.GetDirectories(blobs) : [])
        {
            var store = new FileBlobStore(folder);
            foreach (var update in store.Names().Where(static name => ChecksumName.Is(name) || PackedName.Parse(name) is not null))
            {
                named ??= NamesIn(database);
                if (!named.Contains(update))
                {
                    store.Delete(update);
                }
            }

            store.Trim();
        }
    }

    private static HashSet<string> NamesIn(LiteDatabase database) =>
        [
            .. from collection in database.GetCollectionNames().ToList()
            from row in RowScan.Of(database, collection)
            from text in Encoding.UTF8.GetString(DocumentRow.Json(row)).Split('"')
            where text.Length == 64
            select text,
        ];
}
