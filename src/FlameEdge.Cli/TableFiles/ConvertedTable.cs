using FlameEdge.Data;
using FlameEdge.Diagnostics;
using FlameEdge.Files;
using FlameEdge.Topology;

namespace FlameEdge.Cli.TableFiles;

/// <summary>The CSV text of a file, and what its conversion found. It does not change after the first <see cref="Open"/>.</summary>
internal sealed class ConvertedTable(string path) : IDisposable
{
    private DataText? _note;

    /// <summary>The path of the original file.</summary>
    public string Source => path;

    /// <summary>The text.</summary>
    public ScratchFile Text { get; } = TableLimits.ScratchFor(path);

    /// <summary>The separator that was written; null for a text that was only unpacked.</summary>
    public char? Separator { get; set; }

    /// <summary>True if numbers were written with a decimal point.</summary>
    public bool HasPoints { get; set; }

    /// <summary>Adds a sentence on something that is left out.</summary>
    public void AddNote(DataText note)
    {
        DataText named = $"{Path.GetFileName(path):shown}: {note}";
        _note = _note is { } before ? (DataText)$"{before} {named}" : named;
    }

    /// <summary>Starts a reading, which can go on after this table is disposed.</summary>
    public ConvertedText Open()
    {
        var isHeld = false;
        Text.Handle.DangerousAddRef(ref isHeld);
        return new Reading(this, ReadingBudget.Current);
    }

    /// <inheritdoc/>
    public void Dispose() => Text.Dispose();

    private sealed class Reading(ConvertedTable table, ReadingBudget budget) : ConvertedText
    {
        private long _at;
        private bool _isDisposed;

        public override long Bytes => table.Text.Length;

        public override DataText? Note => table._note;

        // A decimal comma, given for other files of the run, would turn 1.234 into 1234.
        public override CsvSpec Adjust(CsvSpec spec) =>
            spec with
            {
                Separator = table.Separator ?? spec.Separator,
                DecimalMark = table.HasPoints && spec.DecimalMark == ',' ? null : spec.DecimalMark,
                Encoding = table.Separator is null ? spec.Encoding : null,
            };

        public override int Read(Span<byte> buffer)
        {
            budget.ThrowIfStopped();
            var read = RandomAccess.Read(table.Text.Handle, buffer, _at);
            _at += read;
            Report?.Invoke(_at);
            return read;
        }

        protected override void Dispose(bool disposing)
        {
            if (!_isDisposed)
            {
                _isDisposed = true;
                table.Text.Handle.DangerousRelease();
            }

            base.Dispose(disposing);
        }
    }
}
