using FlameEdge.Diagnostics;
using FlameEdge.Files;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Agent;

/// <summary>
/// Reports errors in an agent's data. The local log gets the full text, and other machines get a text without file contents.
/// </summary>
/// <param name="access">Knows files by the names that the job has for them.</param>
/// <param name="model">The job's model file as it is read here; null for a job without one.</param>
/// <param name="logger">The agent's local log.</param>
internal sealed partial class DataFaults(DataAccess access, string? model, ILogger logger)
{
    /// <summary>Reads data, and makes its errors safe to log and send.</summary>
    /// <exception cref="DatasetException">The data cannot be read.</exception>
    public async Task<T> GuardAsync<T>(Func<Task<T>> read)
    {
        try
        {
            return await read();
        }
        catch (DatasetException error)
        {
            if (error.ForOthers != error.Message)
            {
                LogWhole(error.Message);
            }

            throw new DatasetException(ReasonOf(error), error);
        }
    }

    /// <summary>Why a worker has failed, for other machines.</summary>
    public string ReasonOf(Exception error) =>
        error switch
        {
            DatasetException fault => access.Named(fault.ForOthers),
            ModelMismatchException when model is not null && !access.IsBrought(model) => ModelReasonOf(error, model),
            ModelMismatchException => access.Named(error.Message),
            FlameEdgeException => error.Message,
            _ => $"{error.GetType().Name}; the log of the gateway has the details",
        };

    // A local model file may hold anything, and error messages may quote it. A file that the job brought is not secret.
    private string ModelReasonOf(Exception error, string path) =>
        error.InnerException is FileNotFoundException or DirectoryNotFoundException or RefusedFileException
            ? access.Named(error.Message)
            : $"the model file '{access.Named(path)}' cannot be used in this job; the log of the gateway says why";

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Fault}")]
    private partial void LogWhole(string fault);
}
