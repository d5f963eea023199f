namespace FlameEdge.Models.Description;

/// <summary>The fixed features of a picture: 24 of colour, 128 of texture at four scales, and 80 of layout.</summary>
/// <remarks>Stored models depend on them. The loader computes them for training, and a model's graph for predictions.</remarks>
internal static class Texture
{
    /// <summary>The number of features.</summary>
    public const int Count = (SpreadCount * (3 + (4 * Scales))) + (5 * Grid * Grid);

    /// <summary>The values that describe one plane: its quantiles and its deviation.</summary>
    public const int SpreadCount = 8;

    /// <summary>Each further scale sums blocks of 2 x 2.</summary>
    public const int Scales = 4;

    /// <summary>The layout has this many cells on each side.</summary>
    public const int Grid = 4;

    /// <summary>Added to a cell's mean edge before dividing by it, so that the noise of an even area has no direction.</summary>
    public const float LeastEdge = 6;

    /// <summary>Gives a diagonal difference the size of a straight one.</summary>
    public const float Diagonal = 0.70710677f;

    // Smaller pictures would lose their layout if they were halved.
    private const int SmallestHalved = 16;

    private static readonly int[] s_percents = [0, 1, 10, 50, 90, 99, 100];
    private static readonly string[] s_colours = ["brightness", "red", "blue"];
    private static readonly string[] s_details = ["horizontal edges", "vertical edges", "corners", "spots"];
    private static readonly string[] s_layouts = ["brightness", "horizontal edges", "vertical edges", "rising edges", "falling edges"];

    /// <summary>The name of each feature.</summary>
    public static IEnumerable<string> Names =>
        s_colours
            .Concat(
                Enumerable.Range(0, Scales).SelectMany(static _ => s_details, static (scale, detail) => $"{detail} of size {1 << scale}")
            )
            .SelectMany(static plane => s_percents.Select(percent => $"{plane} (percentile {percent})").Append($"{plane} (deviation)"))
            .Concat(
                s_layouts.SelectMany(
                    static _ => Enumerable.Range(0, Grid * Grid),
                    static (plane, cell) => $"{plane} (row {(cell / Grid) + 1}, column {(cell % Grid) + 1})"
                )
            );

    /// <summary>The places of the quantiles among this many sorted values.</summary>
    public static int[] RanksOf(int count) => Array.ConvertAll(s_percents, percent => (int)((count - 1L) * percent / 100));

    /// <summary>The scale at which the layout of a picture is measured.</summary>
    public static int LayoutScaleOf(int height, int width) => Math.Min(height, width) >= SmallestHalved ? 1 : 0;

    /// <summary>The cell of a place along a side.</summary>
    public static int CellOf(int place, int side) => place * Grid / side;

    /// <summary>The weight of each place in the mean of each cell: [<see cref="Grid"/>, side].</summary>
    public static float[] CellWeightsOf(int side)
    {
        var weights = new float[Grid * side];
        foreach (var cell in Enumerable.Range(0, side).GroupBy(place => CellOf(place, side)))
        {
            weights.AsSpan((cell.Key * side) + cell.First(), cell.Count()).Fill(1f / cell.Count());
        }

        return weights;
    }
}
