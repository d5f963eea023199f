using System.Numerics.Tensors;
using System.Runtime.CompilerServices;

namespace FlameEdge.Onnx.Kernels;

/// <summary>Copies the windows of all samples into one matrix, so that a convolution becomes one product.</summary>
/// <remarks>
/// The matrix has a row for each channel and tap, and a column for each place and sample. Samples are neighbours, so each copy is a run.
/// </remarks>
internal sealed class WindowColumns(nint node)
{
    private readonly WindowGrid _grid = new(OrtApi.Integers(node, "sizes"u8));

    /// <summary>Takes x and gives the matrix.</summary>
    public static OwnOperator Unfold { get; } = new("Unfold", Inputs: 1, Outputs: 1, static node => new WindowColumns(node).Copy);

    /// <summary>Takes the gradient of the matrix and gives that of x.</summary>
    public static OwnOperator Fold { get; } = new("Fold", Inputs: 1, Outputs: 1, static node => new WindowColumns(node).Sum);

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void Copy(KernelCall call)
    {
        var rows = (int)call.ShapeOf(0)[0];
        var cells = _grid.Cells;
        var x = call.Input(0, (long)rows * _grid.InputChannels * cells.Length);
        var matrix = call.Output(0, (long)_grid.InputChannels * _grid.Taps.Length, (long)_grid.Places.Length * rows);
        using var scratch = new Scratch((long)_grid.PlaneLength * rows);
        var plane = scratch.Values;
        for (var channel = 0; channel < _grid.InputChannels; channel++)
        {
            for (var row = 0; row < rows; row++)
            {
                var values = x.Slice(((row * _grid.InputChannels) + channel) * cells.Length, cells.Length);
                for (var cell = 0; cell < cells.Length; cell++)
                {
                    plane[(cells[cell] * rows) + row] = values[cell];
                }
            }

            foreach (var tap in _grid.Taps)
            {
                for (var place = 0; place < _grid.Places.Length; place += _grid.Run)
                {
                    plane.Slice((tap + _grid.Places[place]) * rows, _grid.Run * rows).CopyTo(matrix);
                    matrix = matrix[(_grid.Run * rows)..];
                }
            }
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void Sum(KernelCall call)
    {
        var rows = (int)(call.ShapeOf(0)[1] / _grid.Places.Length);
        var cells = _grid.Cells;
        var matrix = call.Input(0, (long)_grid.InputChannels * _grid.Taps.Length * _grid.Places.Length * rows);
        var dX = call.Images(rows, _grid.InputChannels, _grid.Input);
        using var scratch = new Scratch((long)_grid.PlaneLength * rows);
        var plane = scratch.Values;
        for (var channel = 0; channel < _grid.InputChannels; channel++)
        {
            plane.Clear();
            foreach (var tap in _grid.Taps)
            {
                for (var place = 0; place < _grid.Places.Length; place += _grid.Run)
                {
                    var sums = plane.Slice((tap + _grid.Places[place]) * rows, _grid.Run * rows);
                    TensorPrimitives.Add(sums, matrix[..sums.Length], sums);
                    matrix = matrix[sums.Length..];
                }
            }

            for (var row = 0; row < rows; row++)
            {
                var values = dX.Slice(((row * _grid.InputChannels) + channel) * cells.Length, cells.Length);
                for (var cell = 0; cell < cells.Length; cell++)
                {
                    values[cell] = plane[(cells[cell] * rows) + row];
                }
            }
        }
    }
}
