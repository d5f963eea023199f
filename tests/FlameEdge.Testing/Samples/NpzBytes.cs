using System.IO.Compression;
using System.Text;

namespace FlameEdge.Testing.Samples;

/// <summary>Writes files of NumPy.</summary>
public static class NpzBytes
{
    /// <summary>A compressed npz file of arrays by their names.</summary>
    public static byte[] Of(params (string Name, byte[] Array)[] arrays)
    {
        using var file = new MemoryStream();
        using (var archive = new ZipArchive(file, ZipArchiveMode.Create))
        {
            foreach (var (name, array) in arrays)
            {
                var entry = archive.CreateEntry($"{name}.npy");
                entry.LastWriteTime = new(2020, 1, 1, 0, 0, 0, TimeSpan.Zero);
                using var content = entry.Open();
                content.Write(array);
            }
        }

        return file.ToArray();
    }

    /// <summary>An array of numbers.</summary>
    /// <param name="type">NumPy's type, such as <c>&lt;f4</c>.</param>
    /// <param name="values">The values in the file's order.</param>
    public static byte[] Array(string type, long[] shape, IEnumerable<double> values, bool isFortran = false) =>
        [.. Header(type, shape, isFortran), .. values.SelectMany(value => BytesOf(type, value))];

    /// <summary>The header of an array.</summary>
    public static byte[] Header(string type, long[] shape, bool isFortran = false)
    {
        var sizes = string.Concat(shape.Select(static size => $"{size}, "));
        var text = $"{{'descr': '{type}', 'fortran_order': {isFortran}, 'shape': ({sizes}), }}\n";
        return [0x93, .. "NUMPY"u8, 1, 0, .. BitConverter.GetBytes((ushort)text.Length), .. Encoding.ASCII.GetBytes(text)];
    }

    private static IEnumerable<byte> BytesOf(string type, double value)
    {
        var bytes = type[1..] switch
        {
            "f2" => BitConverter.GetBytes((Half)value),
            "f4" => BitConverter.GetBytes((float)value),
            "f8" => BitConverter.GetBytes(value),
            _ => BitConverter.GetBytes((long)value)[..(type[2] - '0')],
        };
        return type[0] == '>' ? Enumerable.Reverse(bytes) : bytes;
    }
}
