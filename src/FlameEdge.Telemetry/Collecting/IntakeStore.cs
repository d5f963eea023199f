using System.IO.Hashing;
using System.Text.Json;
using FlameEdge.Models.Telemetry;
using FlameEdge.State;

namespace FlameEdge.Telemetry.Collecting;

/// <summary>Stores what an intake needs to continue after a restart. Not thread-safe.</summary>
/// <remarks>Sparkplug's births have a document of their own, because they stay valid when the settings change.</remarks>
internal sealed class IntakeStore(IStateStore state, TelemetrySettings settings, TelemetryIntake intake, TimeProvider time)
{
    private readonly PacedDocument _readings = new(state, $"{settings.Name}.readings", time);
    private readonly PacedDocument _births = new(state, $"{settings.Name}.births", time);

    // The hash omits maxDevices, because that limit does not change the meaning of open windows.
    private readonly ulong _settings = XxHash3.HashToUInt64(
        JsonSerializer.SerializeToUtf8Bytes(settings.WithMaxDevices(null), TelemetryJson.Default.TelemetrySettings)
    );

    // After a longer time, last values and the samples of an open window no longer describe the device.
    private readonly double _longestAway = Math.Max(
        DevicePlaces.GoneAfter,
        Math.Max(2 * settings.Window.Seconds ?? 0, NumberLabelRules.TimeOf(settings.Hold)?.TotalSeconds ?? 0)
    );

    private long _savedChanges;
    private ulong _savedBirths;
    private bool _isOutdated;

    /// <summary>Restores the stored state into a new intake, and logs the parts that cannot be used.</summary>
    /// <param name="rows">How many rows were made, by the stored count.</param>
    /// <param name="cancellationToken">Cancels the operation.</param>
    public async Task LoadAsync(long rows, CancellationToken cancellationToken)
    {
        if (!await _readings.TryLoadAsync(reader => Restore(reader, rows), cancellationToken))
        {
            intake.Drops.Report("its stored open windows and last values cannot be read; each device begins a new window");
        }

        if (_isOutdated)
        {
            await _readings.DeleteAsync(cancellationToken);
        }

        if (
            intake.Reader.Senders is { } senders
            && !await _births.TryLoadAsync(reader => senders.Restore(reader, intake.Drops.Report), cancellationToken)
        )
        {
            intake.Drops.Report("its stored Sparkplug aliases cannot be read; send each node the command 'Node Control/Rebirth'");
        }
    }

    /// <summary>Saves the documents that have changed and are due.</summary>
    /// <param name="rows">How many rows were made so far.</param>
    /// <param name="isEnding">True for the last save, which is always due and stores more details.</param>
    /// <param name="cancellationToken">Cancels the operation.</param>
    public async Task SaveAsync(long rows, bool isEnding, CancellationToken cancellationToken)
    {
        if (intake.Changes == 0)
        {
            return;
        }

        if (intake.Reader.Senders is { } senders && (isEnding || _births.IsDue))
        {
            var bytes = PacedDocument.BytesOf(writer => senders.Write(writer, isEnding));
            if (XxHash3.HashToUInt64(bytes) is var sum && sum != _savedBirths)
            {
                await _births.SaveAsync(bytes, cancellationToken);
                _savedBirths = sum;
            }
        }

        if (isEnding || (_readings.IsDue && intake.Changes != _savedChanges))
        {
            await _readings.SaveAsync(PacedDocument.BytesOf(writer => Write(writer, rows, isEnding)), cancellationToken);
            _savedChanges = intake.Changes;
        }
    }

    private void Write(BinaryWriter writer, long rows, bool isEnding)
    {
        writer.Write(_settings);
        writer.Write(intake.Devices.Unused);
        writer.Write(rows);
        intake.Clock.Write(writer);
        var taken = intake.Taken.ToBytes();
        writer.Write(taken.Length);
        writer.Write(taken);
        intake.Reader.Units.Write(writer);
        intake.Devices.Write(writer, isEnding);
    }

    private void Restore(BinaryReader reader, long storedRows)
    {
        var isSame = reader.ReadUInt64() == _settings;
        var unused = reader.ReadInt64();
        var rows = reader.ReadInt64();
        if (!isSame)
        {
            Drop(unused, "its settings have changed");
            return;
        }

        var away = intake.Clock.Restore(reader);
        var taken = reader.ReadBytes(reader.ReadCount());

        // If rows were stored after this document, a newer list of taken readings was stored with them.
        if (rows >= storedRows)
        {
            intake.Taken.Restore(taken);
        }

        intake.Reader.Units.Restore(reader);
        if (away.Seconds > _longestAway)
        {
            Drop(unused, $"they are {TimeSpent.Text(away.Seconds)} old");
            return;
        }

        intake.Devices.Restore(reader, away.IsSure);
    }

    private void Drop(long unused, string why)
    {
        _isOutdated = true;
        if (unused > 0)
        {
            intake.Drops.Report($"{unused} stored readings of incomplete windows are dropped, because {why}");
        }
    }
}
