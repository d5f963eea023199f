namespace FlameEdge.Models.Description;

/// <summary>The data that a run learned from: the common description and a summary of each dataset.</summary>
/// <param name="Description">Classes, features and preprocessing.</param>
/// <param name="Datasets">Rows, classes and left-out columns of each dataset that was reported, by its name.</param>
public sealed record DescribedData(DataDescription Description, IReadOnlyDictionary<string, DescribedDataset> Datasets);
