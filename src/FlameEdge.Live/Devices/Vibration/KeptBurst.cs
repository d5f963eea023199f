using System.Numerics.Tensors;
using FlameEdge.Data;

namespace FlameEdge.Live.Devices.Vibration;

/// <summary>The samples of a device's last burst. Each burst overwrites the one before, so keeping it makes no garbage.</summary>
internal sealed class KeptBurst(int axes, int samples)
{
    private readonly float[][] _axes = [.. Enumerable.Range(0, axes).Select(_ => new float[samples])];

    /// <summary>The device that has sent it.</summary>
    public object? Owner { get; set; }

    /// <summary>True once the device has looked for the lines of a race in it.</summary>
    public bool IsExamined { get; set; }

    /// <summary>When it came.</summary>
    public DateTimeOffset Time { get; private set; }

    /// <summary>A copy of the samples of each axis, without missing ones.</summary>
    public IEnumerable<double[]> Axes =>
        _axes.Select(static axis => WindowRecipe.Filled(Array.ConvertAll(axis, static sample => (double)sample)));

    /// <summary>Takes the first fields of a window.</summary>
    public void Take(double[][] window, DateTimeOffset utc)
    {
        Time = utc;
        IsExamined = false;
        for (var axis = 0; axis < _axes.Length; axis++)
        {
            TensorPrimitives.ConvertChecked<double, float>(window[axis], _axes[axis]);
        }
    }
}
