using FlameEdge.Diagnostics;
using FlameEdge.Models;
using FlameEdge.Topology;

namespace FlameEdge.Data;

/// <summary>Reads the rows of a custom dataset format. Errors name the format.</summary>
internal static class OwnRows
{
    /// <exception cref="DatasetException">A file is missing or may not be read, or the program's code fails.</exception>
    /// <exception cref="TopologyException">This program does not have the format.</exception>
    public static RowTable Open(OwnKind kind, SourceSpec source)
    {
        var read = kind.Factory<Func<SourceSpec, Dataset>>();
        foreach (var path in source.Paths)
        {
            if (source.Folder.Refusal(path) is { } why)
            {
                throw SourceFile.Fault(path, $"{why:shown}");
            }
        }

        try
        {
            return Checked(kind, source, read(source));
        }
        catch (Exception error) when (error is not (DatasetException or OutOfMemoryException))
        {
            throw Failed(kind, source, error);
        }
    }

    /// <summary>Reads the rows of a format that has no files, such as the result of a query.</summary>
    /// <exception cref="DatasetException">The program's code fails.</exception>
    public static async Task<RowTable> FetchAsync(OwnKind kind, SourceSpec source, CancellationToken cancellationToken)
    {
        var fetch = kind.Factory<Func<CancellationToken, Task<Dataset>>>();
        try
        {
            // The program's code may block or ignore the token, but the worker must still stop.
            return Checked(kind, source, await Task.Run(() => fetch(cancellationToken), cancellationToken).WaitAsync(cancellationToken));
        }
        catch (Exception error) when (error is not (DatasetException or OutOfMemoryException))
        {
            cancellationToken.ThrowIfCancellationRequested();
            throw FailedInCode(kind.Name, error);
        }
    }

    /// <summary>The error for an exception of the code that reads a dataset's rows.</summary>
    public static DatasetException FailedInCode(string dataset, Exception error) =>
        SourceFile.Fault(
            dataset,
            $"the code that reads this dataset failed with {error.GetType().Name:shown}: {error.Message.TrimEnd('.')}. "
                + $"Correct the program that adds it",
            error
        );

    private static HeldRows Checked(OwnKind kind, SourceSpec source, Dataset? rows) =>
        rows switch
        {
            null => throw Fault(kind, source, $"gave no dataset; correct the program that adds it"),
            { HasNumbers: true } => throw Fault(
                kind,
                source,
                $"gave measured values as labels, but must give classes; give named rows with AddRows, or a csv file"
            ),
            _ when source.PredictsNumbers => throw Fault(
                kind,
                source,
                $"has classes only, and the job learns measured values; use csv or AddRows"
            ),
            _ => HeldRows.Of(rows),
        };

    private static DatasetException Failed(OwnKind kind, SourceSpec source, Exception error)
    {
        if (error is FileNotFoundException or DirectoryNotFoundException && source.Paths.FirstOrDefault(IsMissing) is { } missing)
        {
            return SourceFile.Fault(missing, "the file does not exist; check the path", error);
        }

        var name = error.GetType().Name;
        var message = error.Message.TrimEnd('.');
        return Fault(kind, source, $"failed with {name:shown}: {message}. Correct the file, or the program that adds the format", error);

        static bool IsMissing(string path) => !Path.Exists(path);
    }

    private static DatasetException Fault(OwnKind kind, SourceSpec source, DataText what, Exception? inner = null) =>
        kind.Create is Func<CancellationToken, Task<Dataset>>
            ? SourceFile.Fault(kind.Name, $"the code that reads this dataset {what}", inner)
            : SourceFile.Fault(source.Paths is [var first, ..] ? first : kind.Name, $"the {kind.Title:shown} {what}", inner);
}
