using FlameEdge.Collaborative.Boosting;
using FlameEdge.Collaborative.Directory;
using FlameEdge.Collaborative.Snapshots;
using FlameEdge.Telemetry;

namespace FlameEdge.Collaborative.Relative;

/// <summary>
/// A live site's specialists that see each value relative to its device's usual windows. They work on another machine without a label.
/// </summary>
/// <remarks>Not thread-safe. Windows have the job's values in the job's order, as they were measured. Class 0 is the healthy one.</remarks>
internal sealed class RelativeSpecialists : IRemembered
{
    // If a specialist fires on a larger share of the usual windows, the device has a mode that looks like the class.
    private const double MaxNamedShare = 0.02;
    private readonly SiteSetup _setup;
    private readonly TimeProvider _time;
    private readonly RelativeClass[] _classes;
    private readonly RelativeRows _rows;
    private readonly LabelMix _mix;
    private readonly RelativeDevices _devices;
    private readonly OwnSpecialists _own;
    private readonly BorrowedSpecialists _borrowed;
    private int _newHealthyRows;

    // The dataset's count of corrections, and the count at which the site's own specialists were last renewed.
    private (uint Present, uint Applied) _corrections;

    public RelativeSpecialists(SiteSetup setup, RelativeCut cut, TimeProvider time)
    {
        _setup = setup;
        _time = time;
        _classes = [.. setup.Classes.Select(static _ => new RelativeClass())];
        _rows = new(_classes.Length, setup.RowSize);
        _mix = new(_classes.Length);
        _devices = new(_rows, _classes);
        _own = new(setup, cut, _devices, time);
        _borrowed = new(setup, _classes, _devices, time);
        Packets = new(setup);
        Contest = new(_classes.Length);
    }

    /// <summary>Writes and reads the packets of relative specialists.</summary>
    public RelativePackets Packets { get; }

    /// <summary>Decides for each class whether the site's network answers in place of the specialists.</summary>
    public NetworkContest Contest { get; }

    /// <summary>The races that the site's labelled faults had, by the name of their class. The monitor stores them.</summary>
    public IReadOnlyDictionary<string, Race> Races { get; set; } = new Dictionary<string, Race>();

    /// <summary>True if something has changed after the last <see cref="Review"/>.</summary>
    public bool IsDue { get; private set; }

    /// <summary>True if there are changes that are stored nowhere else. The caller resets it after saving the state.</summary>
    public bool IsUnsaved { get; set; }

    /// <summary>True while the labels show no usual state. The site then neither uses specialists nor asks for them.</summary>
    public bool IsIdle => _mix.LacksUsualState;

    /// <summary>True if the site has a specialist of its own.</summary>
    public bool HasOwn => Array.Exists(_classes, static one => one.Own is not null);

    /// <summary>The borrowed specialists.</summary>
    public IEnumerable<(int Label, PacketOrigin Origin)> Borrowed =>
        _borrowed.All.Select(static held => (held.Label, held.Specialist.Origin));

    /// <summary>Devices that have too few usual windows.</summary>
    public IEnumerable<string> Unready => _devices.Names.Where(device => _devices.UsualOf(device) is null);

    /// <summary>
    /// The classes and devices for which a borrowed specialist gives only hints, with the share of usual windows on which it fires.
    /// </summary>
    public IEnumerable<(int Label, string Device, double Share)> HintsOnly =>
        from held in _borrowed.All
        where _rows.Count(held.Label) == 0
        from device in _devices.Names
        let share = _devices.Fitted(device)?.NamedShare(held.Label) ?? 0
        where share > MaxNamedShare
        select (held.Label, device, share);

    /// <summary>Returns the number of labelled rows of a class.</summary>
    public int RowsOf(int label) => _rows.Count(label);

    /// <summary>True if the site's own specialist for a class can be sent.</summary>
    public bool CanHelp(int label) => _classes[label].Lent is { IsProven: true };

    /// <summary>True if a class has enough rows, but they cannot be told from the usual windows.</summary>
    public bool LooksUsual(int label) =>
        !IsIdle && label > 0 && _classes[label].Own is { Rows: >= RelativeHelp.FewestRows, IsProven: false };

    /// <summary>True if rows of a fault give no specialist yet, because their device has too few usual windows.</summary>
    public bool Waits(int label) =>
        label > 0 && !CanHelp(label) && _rows.Of(label).Any(row => row.Device is { } device && _devices.UsualOf(device) is null);

    /// <summary>The size of a packet with the borrowed specialist of a class; null without one.</summary>
    public int? BorrowedBytes(int label) => _classes[label].Borrowed is { } held ? Packets.Write([held], _time.GetUtcNow()).Length : null;

    /// <summary>Registers a device that has sent a window.</summary>
    public void Meet(string device)
    {
        if (_devices.Meet(device))
        {
            IsDue = true;
        }
    }

    /// <summary>Replaces a device's usual windows, which are ordered oldest first. Null removes the device.</summary>
    public void SetUsual(string device, IReadOnlyList<UsualWindow>? windows)
    {
        if (windows is null)
        {
            _devices.Forget(device);
            Array.ForEach(_classes, one => one.Correct(device, []));
        }
        else
        {
            _devices.SetUsual(device, windows);
        }

        IsDue = true;
    }

    /// <summary>Takes a row that the dataset's <c>label</c> gave.</summary>
    public void Add(int label, DeviceRow row)
    {
        _rows.Add(label, row);
        _mix.Add(label);

        // If a specialist has the maximum number of rows and the network is better, it is extracted again only once a day.
        var isSettled = _classes[label].Own?.Rows == RelativeRows.MaxRows && IsOfNetwork(label);
        if (label == 0 ? ++_newHealthyRows % UsualWindow.Fewest == 0 : !isSettled && _own.NoteRow(label))
        {
            _devices.ChooseAgain();
            IsDue = true;
        }
    }

    /// <summary>Replaces the rows of all answers, because a later answer may have replaced an earlier one.</summary>
    public void SetAnswers(ILookup<int, DeviceRow> rows)
    {
        for (var label = 0; label < _classes.Length; label++)
        {
            if (_rows.SetAnswers(label, [.. rows[label]]))
            {
                _own.Outdate(label);
                _devices.ChooseAgain();
                IsDue = true;
            }
        }
    }

    /// <summary>Applies people's answer about a period in which a device had an alarm for a class, or had none.</summary>
    /// <param name="judgement">People's judgement of the class.</param>
    /// <param name="windows">The windows of that period.</param>
    public void Judge(string device, int label, ClassJudgement judgement, IReadOnlyList<float[]> windows)
    {
        if (judgement == ClassJudgement.Right)
        {
            _classes[label].Correct(device, []);
        }
        else if (judgement == ClassJudgement.TakenBack)
        {
            if (_classes[label].CorrectedAt(device).IntersectBy(windows.Select(RelativeRows.KeyOf), RelativeRows.KeyOf).Any())
            {
                _classes[label].Correct(device, []);
                _borrowed.UncountFalseAlarm(label);
            }
        }
        else if (_devices.Fitted(device) is { } fitted)
        {
            float[][] named = [.. windows.Where(window => fitted.Answer(label, fitted.Scale.Apply(window.AsSpan())) > 0)];
            if (named.Length == 0)
            {
                return;
            }

            _classes[label].Correct(device, named);
            if (judgement == ClassJudgement.Usual)
            {
                _borrowed.CountFalseAlarm(label);
            }
        }

        _devices.FitAgain();
        IsDue = true;
        IsUnsaved = true;
    }

    /// <summary>True if the site has rows or a specialist of a class.</summary>
    public bool MayName(int label) => _rows.Count(label) > 0 || _classes[label].HasAny;

    /// <summary>Takes the dataset's count of corrections. Packets carry it after the next review.</summary>
    public void NoteCorrections(uint count)
    {
        IsDue |= count != _corrections.Present;
        _corrections.Present = count;
    }

    /// <summary>Takes a helper's corrections. The next review drops what it has lent from rows that were taken back since.</summary>
    public void Withdraw(string helper, IReadOnlyDictionary<string, uint> takenBack)
    {
        _borrowed.Withdraw(helper, takenBack);
        IsDue = true;
    }

    /// <summary>Moves the specialists of a class to its new name. The answers follow by themselves.</summary>
    /// <param name="to">The same output after a rename, another one after a merge, and 0 after a removal.</param>
    public void Move(int from, int to)
    {
        var moved = _classes[from];
        if (to != from)
        {
            _classes[from] = new();
            _rows.Clear(from);
            Contest.Clear(from);
        }

        if (to > 0)
        {
            _classes[to].Own = (_classes[to].Own ?? moved.Own)?.For(_setup.LabelIds[to]);
            _classes[to].Lent = (_classes[to].Lent ?? moved.Lent)?.For(_setup.LabelIds[to]);
            _classes[to].Borrowed = (_classes[to].Borrowed ?? moved.Borrowed)?.For(_setup.LabelIds[to]);
            _own.Outdate(to);
        }

        _borrowed.Demand.Restart(from);
        _devices.ChooseAgain();
        IsDue = true;
        IsUnsaved = true;
    }

    /// <summary>Classifies a window. Returns null while the device has too few usual windows, or the site uses no specialist.</summary>
    public RelativeNaming? Name(string? device, float[] window)
    {
        if (IsIdle || !Array.Exists(_classes, static one => one.HasAny) || _devices.Fitted(device) is not { } fitted)
        {
            return null;
        }

        var naming = new RelativeNaming(fitted.Scale.Apply(window.AsSpan()), new bool[_classes.Length]);
        var bestAlone = 0f;
        foreach (var (label, one) in _classes.Index().Where(static one => one.Item.HasAny))
        {
            var alone = fitted.Answer(label, one.Own, naming.Row);
            var answer = alone + fitted.Answer(label, one.Borrowed, naming.Row);
            naming.Decides[label] = !Contest.IsNetworkBetter(label);
            naming = With(naming, label, answer, fitted.NamedShare(label));
            if (alone > bestAlone && one.Own?.Covers(naming.Row) == true)
            {
                bestAlone = alone;
                naming = naming with { AloneLabel = label };
            }
        }

        return naming;
    }

    /// <summary>Renews the site's own specialists if that is due, tests the borrowed ones, and returns the verdicts.</summary>
    public IReadOnlyList<Verdict> Review()
    {
        IsDue = false;
        _corrections.Applied = _corrections.Present;
        if (_own.Renew(_classes))
        {
            _devices.FitAgain();
        }

        _borrowed.Review();
        return _borrowed.TakeVerdicts();
    }

    /// <summary>Returns the classes to request now, each with the helpers to exclude.</summary>
    /// <param name="classCount">The number of classes that have a name.</param>
    public IReadOnlyList<(ClassDemand Demand, IReadOnlyList<string> Excluded)> TakeDemands(int classCount)
    {
        List<(ClassDemand, IReadOnlyList<string>)> demands = [];
        for (var label = 1; label < classCount; label++)
        {
            var held = _classes[label].Borrowed?.Rows ?? 0;
            if (
                _setup.Classes[label].Length > 0
                && !RelativeHelp.IsEnough(held)
                && !IsOfNetwork(label)
                && _borrowed.Demand.TakeDue(label, held) is { } excluded
            )
            {
                demands.Add((new(_setup.LabelIds[label], 1) { Held = RelativeHelp.HeldOf(held) }, excluded));
            }
        }

        return demands;
    }

    /// <summary>Records that a helper has answered a request for a class, with or without a specialist.</summary>
    public void NoteAnswer(int label, string helper) => _borrowed.Demand.Answered(label, helper);

    /// <summary>Handles a packet of relative specialists.</summary>
    /// <exception cref="Diagnostics.PayloadException">The bytes are not a packet.</exception>
    public void Deliver(ReadOnlySpan<byte> packet, string helper, IReadOnlyCollection<ulong> revoked)
    {
        _borrowed.Deliver(packet, helper, revoked);
        IsDue = true;
    }

    /// <summary>Removes the borrowed specialists that were extracted from a model.</summary>
    public void Revoke(ulong modelHash)
    {
        _borrowed.Revoke(modelHash);
        IsDue = true;
    }

    /// <summary>
    /// Returns the packet for a request, or null if there is nothing to offer. It holds only this site's own specialists, each made from
    /// more rows than the one that the asking site has.
    /// </summary>
    public byte[]? Help(KnowledgeRequest request, IReadOnlyCollection<ulong> revoked)
    {
        RelativeSpecialist[] offered =
        [
            .. from demand in request.Classes
            let label = Array.IndexOf(_setup.LabelIds, demand.LabelId)
            let own = label > 0 ? _classes[label].Lent : null
            where own is { IsProven: true } && (ulong)own.Rows > demand.Held
            where !revoked.Contains(own.Origin.ModelHash)
            select own,
        ];
        foreach (var one in offered)
        {
            one.Race = Races.GetValueOrDefault(_setup.Classes[Array.IndexOf(_setup.LabelIds, one.Knowledge.LabelId)]);
        }

        return offered.Length == 0 ? null : Packets.Write(offered, _time.GetUtcNow(), _corrections.Applied);
    }

    /// <inheritdoc/>
    public void Write(SnapshotWriter writer)
    {
        _rows.Write(writer);
        Array.ForEach(_classes, one => one.Write(writer));
        _borrowed.Write(writer);
        Contest.Write(writer);
        _mix.Write(writer);
    }

    /// <inheritdoc/>
    public void Read(SnapshotReader reader)
    {
        _rows.Read(reader);
        Array.ForEach(_classes, one => one.Read(reader, _setup.RowSize));
        _borrowed.Read(reader);
        Contest.Read(reader);
        _mix.Read(reader);
        IsDue = true;
    }

    private bool IsOfNetwork(int label) => IsIdle || Contest.IsNetworkBetter(label);

    // The largest answer wins. Clipped answers can be equal, and then the class with local labels wins.
    private RelativeNaming With(RelativeNaming naming, int label, float answer, double namedShare)
    {
        var unconfirmed = _rows.Count(label) == 0 ? _classes[label].Borrowed : null;
        var helper = unconfirmed?.Origin.Helper;
        var race = unconfirmed?.Race ?? Race.None;
        if ((helper is not null && namedShare > MaxNamedShare) || (answer > 0 && !_classes[label].Covers(naming.Row)))
        {
            var isHint = answer > (naming.Hint?.Answer ?? 0) && unconfirmed?.Resembles(naming.Row) != false;
            return isHint ? naming with { Hint = (label, answer, helper ?? _setup.Name), HintRace = race } : naming;
        }

        if (answer < naming.Answer || (answer <= naming.Answer && helper is not null))
        {
            return naming;
        }

        naming = naming with { Answer = answer };
        return answer > 0
            ? naming with
            {
                Label = label,
                Helper = helper,
                Race = race,
                FaultyPart = unconfirmed?.FaultyPartOf(naming.Row),
            }
            : naming;
    }
}
