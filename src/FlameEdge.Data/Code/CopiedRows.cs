using System.Text;
using FlameEdge.Data.Csv;
using FlameEdge.Diagnostics;
using FlameEdge.Files;
using FlameEdge.Topology;
using FlameEdge.Waiting;

namespace FlameEdge.Data.Code;

/// <summary>One reading of a program's rows, copied to a file that the csv readers read as often as they need.</summary>
/// <remarks>So the rows mean what they mean in a file, need no more memory, and stay the same while the program's table changes.</remarks>
internal sealed class CopiedRows : IDisposable
{
    private const int BufferChars = 1 << 14;

    private static readonly UTF8Encoding s_utf8 = new();

    private readonly CodeRows _code;
    private readonly ScratchFile _file;
    private readonly RowWriter _written;

    private CopiedRows(CodeRows code, ScratchFile file, RowWriter written)
    {
        _code = code;
        _file = file;
        _written = written;
    }

    /// <summary>Reads all rows.</summary>
    /// <param name="folder">The folder on whose disk the copy lies.</param>
    /// <exception cref="DatasetException">The program's code fails or gives no rows, or the copy cannot be written.</exception>
    public static async Task<CopiedRows> OfAsync(CodeRows code, string folder, TimeProvider time, CancellationToken cancellationToken)
    {
        ScratchFile? file = null;
        try
        {
            file = new(folder, Unwritable);
            var text = new StreamWriter(file.End, s_utf8, BufferChars, leaveOpen: true);
            var written = new RowWriter(text, code.Name);
            await CopyAsync(code, written, time, cancellationToken);
            await text.FlushAsync(cancellationToken);
            var copied = new CopiedRows(code, file, written);
            file = null;
            return copied;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            throw Unwritable(error);
        }
        finally
        {
            file?.Dispose();
        }

        DatasetException Unwritable(Exception error) =>
            SourceFile.Fault(code.Name, $"the rows cannot be copied to {folder} ({error.Message}); make room there", error);
    }

    /// <summary>Reads the copy as a table.</summary>
    /// <exception cref="DatasetException">The columns do not fit into the memory, or a row is too long.</exception>
    public CsvTable Read(CsvColumns columns, CsvSpec spec)
    {
        var names = _written.Names;
        var form = new CsvForm(',', names, 0, _written.Marks(spec.DecimalMark), [.. names.Select(static _ => string.Empty)], [], Notes())
        {
            HasHeader = false,
            MayLackCells = true,
        };
        return SourceFile.Guarded(_code.Name, () => CsvTable.Of(_code.Name, form, Open, columns, spec));
    }

    /// <inheritdoc/>
    public void Dispose() => _file.Dispose();

    // The program's code may block or ignore the token, but the worker must still stop.
    private static async Task CopyAsync(CodeRows code, RowWriter written, TimeProvider time, CancellationToken cancellationToken)
    {
        using var stopping = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var token = stopping.Token;
        var copying = Task.Run(() => WriteAllAsync(code, written, token), token);
        for (var seen = -1L; !copying.IsCompleted; )
        {
            if (cancellationToken.IsCancellationRequested || written.Rows == seen)
            {
                await stopping.CancelAsync();
                cancellationToken.ThrowIfCancellationRequested();
                throw SourceFile.Fault(
                    $"{code.Name}:{seen + 1}",
                    $"the program has given no row for {code.Timeout.TotalSeconds:shown} s; let its stream end after the last row, "
                        + $"or raise RowsOptions.Timeout"
                );
            }

            seen = written.Rows;
            await Signal.AnyAsync(code.Timeout, time, cancellationToken, copying);
        }

        await copying;
    }

    private static async Task WriteAllAsync(CodeRows code, RowWriter written, CancellationToken cancellationToken)
    {
        var isWriting = false;
        try
        {
            await foreach (var row in code.ReadAsync(cancellationToken).WithCancellation(cancellationToken))
            {
                cancellationToken.ThrowIfCancellationRequested();
                isWriting = true;
                written.Add(row);
                isWriting = false;
            }
        }
        catch (Exception error) when (error is not (DatasetException or OutOfMemoryException) && !(isWriting && error is IOException))
        {
            cancellationToken.ThrowIfCancellationRequested();
            throw OwnRows.FailedInCode(code.Name, error);
        }

        if (written.Rows == 0)
        {
            throw SourceFile.Fault(code.Name, "the program has given no rows for this dataset; run the job again when it has some");
        }
    }

    private CsvRecords Open() =>
        new(new StreamReader(_file.OpenRead(), s_utf8, detectEncodingFromByteOrderMarks: false, BufferChars), ',', _code.Name)
        {
            CountsRecords = true,
        };

    private DataText[] Notes() =>
        [
            .. _code.LeftOut.Select(member =>
                (DataText)(
                    $"{_code.Name:shown}: '{member:shown}' holds a list or another object, and is not learned from. "
                    + $"To say that this is right, add it to RowsOptions.Ignore."
                )
            ),
        ];
}
