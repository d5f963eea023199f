using FlameEdge.Diagnostics;
using FlameEdge.Files;

namespace FlameEdge.Live.Classifying;

/// <summary>Watches a model file in the data folder, and opens it when it appears or changes.</summary>
/// <param name="folder">The data folder.</param>
/// <param name="name">The file's path in it.</param>
/// <param name="open">Opens its bytes.</param>
internal sealed class ModelFileWatch(string folder, string name, Func<byte[], IWindowClassifier> open) : IModelWatch
{
    private (DateTime Time, long Length)? _seen;

    /// <summary>Lets the same file count as a new one.</summary>
    public void Again() => _seen = null;

    /// <summary>Returns the model if the file is new; null if nothing has changed.</summary>
    /// <exception cref="ModelMismatchException">The file cannot be used. It is not tried again until it changes.</exception>
    public async Task<IWindowClassifier?> PollAsync(CancellationToken cancellationToken)
    {
        var file = new FileInfo(Path.GetFullPath(name, folder));
        var found = file.Exists ? (file.LastWriteTimeUtc, file.Length) : default((DateTime, long)?);
        if (found is not null && found == _seen)
        {
            return null;
        }

        var isFirst = _seen is null;
        _seen = found ?? (DateTime.MinValue, 0);
        if (found is null)
        {
            // The model that is loaded stays in use.
            return isFirst
                ? throw new ModelMismatchException($"there is no file '{name}' in the data folder {folder}; copy it there")
                : null;
        }

        try
        {
            return await Task.Run(() => open(new DataFolder(folder).ReadAllBytes(name)), cancellationToken);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or RefusedFileException)
        {
            throw new ModelMismatchException($"the model file '{name}' cannot be read: {error.Message.TrimEnd('.')}", error);
        }
        catch (OutOfMemoryException error)
        {
            throw new ModelMismatchException(
                $"the model file '{name}' does not fit the memory; use a smaller model or a larger gateway",
                error
            );
        }
    }
}
