namespace FlameEdge.Federated.HeldOut;

/// <summary>The doubts about a score on whole files, such as recordings or the lives of machines.</summary>
internal static class FileDoubts
{
    // The rows of a file tend to be right or wrong together. With fewer files, each moves the accuracy by more than 0.1.
    private const int EnoughFiles = 10;

    /// <summary>The doubt for scored rows from files that are also learned from.</summary>
    public static string Recognized(string remedy) =>
        $"each file has one class and is also learned from, so the model may only recognise the files: {remedy}";

    /// <summary>The doubt for this many whole files; null for none, and for enough.</summary>
    public static string? Few(long files) =>
        files is > 0 and < EnoughFiles
            ? $"the score rests on only {files} {(files == 1 ? "file" : "files")} and may be chance: add files of other runs"
            : null;
}
