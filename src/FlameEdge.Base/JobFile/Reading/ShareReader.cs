using System.Globalization;
using FlameEdge.Topology;

namespace FlameEdge.JobFile.Reading;

/// <summary>Reads a share of rows: <c>0.2</c> or <c>20%</c>.</summary>
internal static class ShareReader
{
    /// <summary>Reads a share from 0 to below 1; 0 if the key is absent or invalid. An invalid share is reported.</summary>
    public static double Read(Fields fields, string key)
    {
        if (fields.Scalar(key) is not { } scalar)
        {
            return 0;
        }

        var isPercent = scalar.Text.EndsWith('%');
        if (
            double.TryParse(scalar.Text.AsSpan().TrimEnd('%').TrimEnd(), NumberStyles.Float, CultureInfo.InvariantCulture, out var value)
            && (isPercent ? value / 100 : value) is >= 0 and < 1 and var share
        )
        {
            return share;
        }

        fields.Wrong(scalar, key, "a share from 0 to below 1, such as 0.2 or 20%");
        return 0;
    }
}
