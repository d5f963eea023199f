using System.Globalization;
using FlameEdge.Diagnostics;
using FlameEdge.Files;
using FlameEdge.Onnx.Format;
using Google.Protobuf;

namespace FlameEdge.Onnx.Graphs;

/// <summary>Loads tensor values from data files beside a model. Exporters write such files for all but small models.</summary>
internal static class ExternalData
{
    // The runtime takes a model as one message, which cannot be larger than 2 GiB.
    private const long MaxBytes = 2_000_000_000;

    /// <summary>True if <paramref name="model"/> stores values in other files.</summary>
    public static bool IsIn(ModelProto model) => model.Graph?.Initializer.Any(IsOutside) == true;

    /// <summary>
    /// Reads the external values, only from files in <paramref name="folder"/>. <paramref name="files"/> opens the files, and
    /// <paramref name="where"/> names the model in errors.
    /// </summary>
    /// <exception cref="ModelMismatchException">A file is not there, or does not hold what the model claims.</exception>
    public static void Load(ModelProto model, DataFolder files, string folder, string where)
    {
        var locations = model.Graph?.Initializer.Where(IsOutside).GroupBy(LocationOf, StringComparer.Ordinal).ToList() ?? [];
        var left = MaxBytes;
        foreach (var file in locations)
        {
            var tensors = file.Select(tensor => (Tensor: tensor, Range: RangeOf(tensor, where))).ToList();
            var path = PathOf(file.Key, folder, file.First(), where);
            using var content = files.Open(path);
            Check(tensors, content.Length, ref left, $"{where}: '{file.Key}'");
            foreach (var (tensor, range) in tensors)
            {
                Read(content.SafeFileHandle, tensor, range, $"{where}: '{file.Key}'");
            }
        }
    }

    private static bool IsOutside(TensorProto tensor) => tensor.DataLocation == TensorProto.Types.DataLocation.External;

    private static string LocationOf(TensorProto tensor) => Find(tensor, "location") ?? string.Empty;

    private static string? Find(TensorProto tensor, string key) => tensor.ExternalData.FirstOrDefault(entry => entry.Key == key)?.Value;

    // Rejects a name that contains a folder, because it could point to any file.
    private static string PathOf(string location, string folder, TensorProto tensor, string where)
    {
        if (location is "" or "." or ".." || location.AsSpan().ContainsAny('/', '\\', '\0'))
        {
            throw new ModelMismatchException(
                $"{where}: the values of '{tensor.Name}' are in '{location}'; "
                    + "only files in the model's own folder are read: export it again with its data beside it"
            );
        }

        var path = Path.Combine(folder, location);
        return File.Exists(path)
            ? path
            : throw new ModelMismatchException(
                $"{where}: the values of '{tensor.Name}' are in '{location}', which is not in the model's folder; copy both files together"
            );
    }

    private static (long Offset, long Length) RangeOf(TensorProto tensor, string where)
    {
        var length = Tensors.BytesClaimed(tensor, where);
        return Number("offset") is var offset and >= 0 && (Number("length") ?? length) == length
            ? (offset.Value, length)
            : throw ModelFile.Damaged(
                where,
                $"'{tensor.Name}' claims [{string.Join(", ", tensor.Dims)}], {length} bytes, but its place "
                    + $"in '{LocationOf(tensor)}' is '{Find(tensor, "offset")}' with a length of '{Find(tensor, "length")}'"
            );

        long? Number(string key) =>
            Find(tensor, key) is not { } text
                ? key == "offset"
                    ? 0
                    : null
                : long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number)
                    ? number
                    : -1;
    }

    // Runs before any allocation. Tensors do not overlap, so together they are no larger than their file.
    private static void Check(List<(TensorProto Tensor, (long Offset, long Length) Range)> tensors, long size, ref long left, string where)
    {
        var total = 0L;
        foreach (var (tensor, (offset, length)) in tensors)
        {
            if (length > size - offset || length > size - total)
            {
                throw new ModelMismatchException(
                    $"{where} has {size} bytes, too few for '{tensor.Name}': it is cut short or belongs to another model; copy both files again"
                );
            }

            total += length;
        }

        left -= total;
        if (left < 0)
        {
            throw new ModelMismatchException($"{where}: a model can have {MaxBytes / 1_000_000} MB of values at most; use a smaller model");
        }
    }

    private static void Read(
        Microsoft.Win32.SafeHandles.SafeFileHandle content,
        TensorProto tensor,
        (long Offset, long Length) range,
        string where
    )
    {
        var bytes = new byte[range.Length];
        for (var done = 0; done < bytes.Length; )
        {
            var count = RandomAccess.Read(content, bytes.AsSpan(done), range.Offset + done);
            done += count > 0 ? count : throw new ModelMismatchException($"{where} ends within '{tensor.Name}'; copy both files again");
        }

        tensor.RawData = UnsafeByteOperations.UnsafeWrap(bytes); // No other code holds the array, so it needs no copy.
        tensor.ExternalData.Clear();
        tensor.DataLocation = TensorProto.Types.DataLocation.Default;
    }
}
