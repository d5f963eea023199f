using FlameEdge.Topology;

namespace FlameEdge.Models.Description;

/// <summary>Finds one size for the pictures of all datasets. Each gateway then resizes its own pictures to it.</summary>
internal static class PictureMerge
{
    /// <summary>Gives all reports of pictures the size of most pictures, and three channels if any of them has colour.</summary>
    public static IReadOnlyList<SourceReport> Alike(IReadOnlyList<SourceReport> reports)
    {
        var shapes = reports.Select(static report => report.Report).Where(IsOfPictures).Select(ShapeAndRows).ToList();
        if (shapes.Count < 2)
        {
            return reports;
        }

        var size = shapes
            .GroupBy(static one => (Height: one.Shape[1], Width: one.Shape[2]))
            .OrderByDescending(static group => group.Sum(static one => one.Rows))
            .First()
            .Key;
        int[] common = [shapes.Max(static one => one.Shape[0]), size.Height, size.Width];
        return
        [
            .. reports.Select(report => IsOfPictures(report.Report) ? report with { Report = Resized(report.Report, common) } : report),
        ];
    }

    private static bool IsOfPictures(DataReport report) => report is { Format: SampleFormats.Pictures, Shape.Count: 3 };

    private static (IReadOnlyList<int> Shape, long Rows) ShapeAndRows(DataReport report) => (report.Shape ?? [], report.Rows);

    // A grey picture has the same values in all three channels.
    private static DataReport Resized(DataReport report, int[] shape) =>
        report with
        {
            Shape = shape,
            Moments = report.Moments is [var grey] ? [.. Enumerable.Repeat(grey, shape[0])] : report.Moments,
        };
}
