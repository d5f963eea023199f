using FlameEdge.Topology;

namespace FlameEdge.Models.Description;

/// <summary>Makes <see cref="ReadingRules"/> of the keys that a run has stored.</summary>
internal static class StoredRules
{
    extension(ReadingRules)
    {
        /// <summary>The rules of the run that has this description.</summary>
        /// <param name="description">Null for a run without one, which has the oldest rules.</param>
        public static ReadingRules Of(DataDescription? description) =>
            new(
                If(description is null or { Rules: DataRules.Former }, ReaderRevisions.Tables)
                    | If(description is null or { SkipsFailedReads: false }, ReaderRevisions.FailedReads)
                    | If(description is null or { SampleRules: SampleRules.Former }, ReaderRevisions.WholeFiles)
                    | If(description is null or { SampleRules: <= SampleRules.WholeFiles }, ReaderRevisions.UsualFiles)
            );

        /// <summary>The rules of a report on a dataset, which a worker makes before it has a description.</summary>
        /// <param name="dataRules">One of <see cref="DataRules"/>.</param>
        public static ReadingRules OfSurvey(int dataRules) => new(If(dataRules == DataRules.Former, ReaderRevisions.Tables));
    }

    private static ReaderRevisions If(bool isMissing, ReaderRevisions revision) => isMissing ? revision : ReaderRevisions.None;
}
