using FlameEdge.Topology;

namespace FlameEdge.Models.Loading;

/// <summary>Adds dataset formats of your own.</summary>
public static class DatasetFormatKinds
{
    /// <summary>
    /// Registers a dataset format for job files: <c>format: my-format</c> beside <c>path</c>. Parts, held-out rows and scales work as
    /// usual, but parts cannot be cut by a column.
    /// </summary>
    /// <param name="owner">A catalog of roles or of kinds.</param>
    /// <param name="format">The name of the format in job files.</param>
    /// <param name="read">
    /// Reads the files of a source. Its rows are kept until one of the files changes, and all parts are cut from them. It may throw
    /// <see cref="Diagnostics.DatasetException"/>, whose message is also sent to the controller. Messages of other exceptions stay in the
    /// agent's log.
    /// </param>
    public static T AddDatasetFormat<T>(this T owner, string format, Func<SourceSpec, Dataset> read)
        where T : IKindOwner
    {
        owner.Kinds.Add(BuiltInKinds.Format, format, read);
        return owner;
    }
}
