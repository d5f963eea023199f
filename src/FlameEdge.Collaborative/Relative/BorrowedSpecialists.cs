using FlameEdge.Collaborative.Boosting;
using FlameEdge.Collaborative.Packets;
using FlameEdge.Collaborative.Snapshots;
using FlameEdge.Parameters;

namespace FlameEdge.Collaborative.Relative;

/// <summary>Receives, tests and removes the relative specialists of neighbours, at most one for each class. Not thread-safe.</summary>
/// <param name="classes">Holds the specialists of each class.</param>
/// <param name="devices">Provides the rows for the tests.</param>
internal sealed class BorrowedSpecialists(SiteSetup setup, IReadOnlyList<RelativeClass> classes, RelativeDevices devices, TimeProvider time)
    : IRemembered
{
    private const int MaxFalseAlarms = 2;
    private const int MaxHelpers = 1024;
    private readonly RelativePackets _packets = new(setup);
    private readonly List<Verdict> _verdicts = [];

    // Classes whose specialist waits for a device with usual windows.
    private readonly HashSet<int> _untested = [];

    // What each helper has last reported. A packet can arrive after the news that its rows were taken back.
    private readonly Dictionary<string, IReadOnlyDictionary<string, uint>> _takenBack = new(StringComparer.Ordinal);

    /// <summary>Decides which helpers the site asks, and when.</summary>
    public RelativeDemand Demand { get; } = new(classes.Count, time);

    /// <summary>Handles a packet. A new specialist replaces the previous one if it was made from more rows and passes the test.</summary>
    /// <exception cref="Diagnostics.PayloadException">The bytes are not a packet.</exception>
    public void Deliver(ReadOnlySpan<byte> packet, string helper, IReadOnlyCollection<ulong> revoked)
    {
        var content = PacketWriter.ContentHash(packet);
        foreach (var (labelId, specialist, fault) in _packets.Read(packet, helper, content))
        {
            var label = Array.IndexOf(setup.LabelIds, labelId);
            if (label <= 0 || Demand.IsRefused(label, helper) || specialist?.Rows <= classes[label].Borrowed?.Rows)
            {
                continue;
            }

            if (specialist is null || revoked.Contains(specialist.Origin.ModelHash) || !Separates(label, specialist))
            {
                var isRevoked = specialist is not null && revoked.Contains(specialist.Origin.ModelHash);
                Demand.Refuse(label, helper);
                Report(label, helper, content, fault ?? (isRevoked ? Refusal.Revoked : Refusal.DoesNotSeparate));
                continue;
            }

            Install(label, specialist);
        }
    }

    /// <summary>Tests the specialists on the rows and the usual windows that the site has now.</summary>
    public void Review()
    {
        foreach (var (label, specialist) in All.ToList())
        {
            if (specialist.Corrections < _takenBack.GetValueOrDefault(specialist.Origin.Helper)?.GetValueOrDefault(setup.Classes[label]))
            {
                Remove(label, specialist, Refusal.Revoked);
                Demand.Take(label, specialist.Origin.Helper);
            }
            else if (!Separates(label, specialist))
            {
                Remove(label, specialist, Refusal.DoesNotSeparate);
            }
            else if (_untested.Contains(label) && CanTest)
            {
                _untested.Remove(label);
                Report(label, specialist.Origin.Helper, specialist.Origin.Content, null);
            }
        }
    }

    /// <summary>Counts an alarm that people have marked as usual. The second one removes the class's borrowed specialist.</summary>
    public void CountFalseAlarm(int label)
    {
        if (classes[label].Borrowed is { } specialist && ++classes[label].FalseAlarms >= MaxFalseAlarms)
        {
            Remove(label, specialist, Refusal.Harmful);
        }
    }

    /// <summary>Takes back the count of a false alarm, and asks again for a specialist that it has removed.</summary>
    public void UncountFalseAlarm(int label)
    {
        classes[label].FalseAlarms = Math.Max(0, classes[label].FalseAlarms - 1);
        if (classes[label].Borrowed is null)
        {
            Demand.Restart(label);
        }
    }

    /// <inheritdoc cref="RelativeSpecialists.Withdraw"/>
    public void Withdraw(string helper, IReadOnlyDictionary<string, uint> takenBack)
    {
        _takenBack[helper] = takenBack;
        if (_takenBack.Count > MaxHelpers)
        {
            _takenBack.Remove(_takenBack.Keys.First(other => other != helper));
        }
    }

    /// <summary>Removes the specialists that were extracted from a model.</summary>
    public void Revoke(ulong modelHash)
    {
        foreach (var (label, specialist) in All.Where(held => held.Specialist.Origin.ModelHash == modelHash).ToList())
        {
            Remove(label, specialist, Refusal.Revoked);
        }
    }

    /// <summary>The specialists with their classes.</summary>
    public IEnumerable<(int Label, RelativeSpecialist Specialist)> All =>
        from one in classes.Index()
        where one.Item.Borrowed is not null
        select (one.Index, one.Item.Borrowed!); // The query has excluded null.

    /// <summary>Returns the verdicts since the last call.</summary>
    public IReadOnlyList<Verdict> TakeVerdicts()
    {
        Verdict[] taken = [.. _verdicts];
        _verdicts.Clear();
        return taken;
    }

    /// <inheritdoc/>
    public void Write(SnapshotWriter writer)
    {
        writer.Items([.. All], held =>
        {
            writer.Text(held.Specialist.Origin.Helper);
            writer.Hash(held.Specialist.Origin.Content);
            writer.Blob(_packets.Write([held.Specialist], DateTimeOffset.UnixEpoch, held.Specialist.Corrections));
        });
        Demand.Write(writer);
    }

    /// <inheritdoc/>
    public void Read(SnapshotReader reader)
    {
        foreach (var (helper, content, packet) in reader.Items(() => (reader.Text(), reader.Hash(), reader.Blob())))
        {
            foreach (var (labelId, specialist, _) in _packets.Read(packet, helper, content))
            {
                // A kill during a rename can leave a specialist under the old name. The site then asks for it again.
                SnapshotReader.Require(specialist is not null, "a relative specialist is for other values");
                if (Array.IndexOf(setup.LabelIds, labelId) is > 0 and var label)
                {
                    classes[label].Borrowed = specialist;
                }
            }
        }

        Demand.Read(reader);
    }

    private bool CanTest => devices.Names.Any(device => devices.UsualOf(device) is not null);

    // A specialist passes if there are no local rows to test it.
    private bool Separates(int label, RelativeSpecialist specialist)
    {
        double[] answers =
        [
            .. from row in devices.Usable(label)
            let device = devices.Fitted(row.Device)! // The device of a usable row has usual windows, so it can be fitted.
            select (double)device.Answer(label, specialist, device.Scale.Apply(row.Values.AsSpan())),
        ];
        return answers.Length == 0 || Quantiles.Of(answers, 0.5) > 0;
    }

    private void Install(int label, RelativeSpecialist specialist)
    {
        var origin = specialist.Origin;
        if (classes[label].Borrowed?.Origin.Helper != origin.Helper)
        {
            classes[label].FalseAlarms = 0;
        }

        classes[label].Borrowed = specialist;
        Demand.Take(label, origin.Helper);
        devices.FitAgain();
        var canTest = CanTest;
        _untested.Remove(label);
        if (!canTest)
        {
            _untested.Add(label);
        }

        Report(label, origin.Helper, origin.Content, canTest ? null : Refusal.Untested);
    }

    private void Remove(int label, RelativeSpecialist specialist, Refusal refusal)
    {
        classes[label].Borrowed = null;
        classes[label].FalseAlarms = 0;
        _untested.Remove(label);
        Demand.Refuse(label, specialist.Origin.Helper);
        devices.FitAgain();
        Report(label, specialist.Origin.Helper, specialist.Origin.Content, refusal);
    }

    private void Report(int label, string helper, ulong content, Refusal? refusal) =>
        _verdicts.Add(new(setup.Name, helper, setup.LabelIds[label], content, refusal, 0) { IsRelative = true });
}
