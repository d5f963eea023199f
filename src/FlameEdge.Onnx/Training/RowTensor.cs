using Microsoft.ML.OnnxRuntime;

namespace FlameEdge.Onnx.Training;

/// <summary>A float32 tensor with a fixed shape per row and a variable number of rows. Its buffer grows to fit the largest batch.</summary>
internal sealed class RowTensor(IReadOnlyList<int> shape) : IDisposable
{
    private readonly int _width = shape.Aggregate(1, (product, size) => checked(product * size));
    private float[] _values = [];
    private OrtValue? _tensor;
    private int _rows;

    /// <summary>The tensor, [rows, …shape]; valid until the number of rows changes.</summary>
    public OrtValue Tensor => _tensor ?? throw new InvalidOperationException("there are no rows yet");

    /// <summary>The tensor's values in row-major order.</summary>
    public Span<float> Values => _values.AsSpan(0, _rows * _width);

    /// <summary>
    /// Resizes to <paramref name="rows"/>. If the number changes, clears the values, replaces the tensor and returns true.
    /// </summary>
    public bool Fit(int rows)
    {
        if (rows == _rows)
        {
            return false;
        }

        var length = checked(rows * _width);
        if (length > _values.Length)
        {
            _values = GC.AllocateArray<float>(length, pinned: true);
        }

        _rows = rows;
        Values.Clear();
        _tensor?.Dispose();
        _tensor = OrtValue.CreateTensorValueFromMemory(
            OrtMemoryInfo.DefaultInstance,
            _values.AsMemory(0, length),
            [rows, .. shape.Select(size => (long)size)]
        );
        return true;
    }

    public void Dispose() => _tensor?.Dispose();
}
