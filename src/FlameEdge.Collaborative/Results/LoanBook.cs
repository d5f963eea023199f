using System.Globalization;
using System.Text.Json;
using FlameEdge.State;
using FlameEdge.Topology;

namespace FlameEdge.Collaborative.Results;

/// <summary>Records what a site has borrowed from whom. It outlasts a restart, and the specialists that retire.</summary>
internal sealed class LoanBook(IStateStore state, WorkerId owner, ISite site, IReadOnlyList<string> classes)
{
    private const string Collection = "loans";

    // Refused packets are never used, so the oldest sizes are dropped.
    private const int MaxUnused = 64;

    private readonly SortedDictionary<string, Loan> _loans = new(StringComparer.Ordinal);
    private readonly List<UnusedPacket> _unused = [];
    private bool _isChanged;

    /// <summary>The loans, ordered by helper.</summary>
    public IReadOnlyList<Loan> Loans => [.. _loans.Values.Select(loan => loan with { InUse = InUseFrom(loan.From) })];

    /// <summary>Reads the stored book, if there is one.</summary>
    /// <exception cref="Diagnostics.StateException">It is damaged.</exception>
    public async Task RecallAsync(CancellationToken cancellationToken)
    {
        if (await state.ReadAsync(Collection, owner.Value, cancellationToken) is { } json)
        {
            StoredContent.Read(owner.Value, () => Take(JsonSerializer.Deserialize(json, ResultsJson.Default.StoredLoans)));
        }
    }

    /// <summary>Notes the size of a packet that has arrived. <paramref name="content"/> is its hash in 16 hexadecimal digits.</summary>
    public void Note(string helper, string content, int bytes)
    {
        _unused.RemoveAll(packet => packet.Content == content);
        _unused.Add(new(content, helper, bytes));
        _unused.RemoveRange(0, Math.Max(0, _unused.Count - MaxUnused));
        _isChanged = true;
    }

    /// <summary>Enters the help that the site uses now, and stores the book if it has changed.</summary>
    public async Task KeepAsync(CancellationToken cancellationToken)
    {
        foreach (var (label, origin) in site.Specialists)
        {
            Enter(origin.Helper, classes[label], Use(origin.Content)?.Bytes ?? 0);
        }

        if (site is Site { BorrowedModel: { } content } && Use(content) is { } model)
        {
            Enter(model.From, name: null, model.Bytes);
        }

        if (_isChanged)
        {
            var json = JsonSerializer.SerializeToUtf8Bytes(new([.. _loans.Values], _unused), ResultsJson.Default.StoredLoans);
            await state.CommitAsync([new StateChange(Collection, owner.Value, json, IsManifest: true)], cancellationToken);
            _isChanged = false;
        }
    }

    private void Take(StoredLoans? stored)
    {
        _unused.AddRange(stored?.Unused ?? []);
        foreach (var loan in stored?.Loans ?? [])
        {
            _loans[loan.From] = loan;
        }
    }

    // A packet may hold several classes. Its bytes count for the first one.
    private UnusedPacket? Use(ulong content)
    {
        var packet = _unused.Find(packet => packet.Content == content.ToString("x16", CultureInfo.InvariantCulture));
        return packet is not null && _unused.Remove(packet) ? packet : null;
    }

    // A whole model has no name.
    private void Enter(string helper, string? name, int bytes)
    {
        var loan = _loans.GetValueOrDefault(helper)
            ?? new()
            {
                From = helper,
                Classes = [],
                InUse = [],
            };
        var isNew = name is not null && !loan.Classes.Contains(name);
        _isChanged |= isNew || bytes > 0;
        _loans[helper] = loan with
        {
            Classes = isNew ? [.. loan.Classes, name!] : loan.Classes, // A new name is not null.
            WholeModel = loan.WholeModel || name is null,
            Bytes = loan.Bytes + bytes,
        };
    }

    private string[] InUseFrom(string helper) =>
        [.. site.Specialists.Where(held => held.Origin.Helper == helper).Select(held => classes[held.Label]).Distinct()];
}

/// <summary>The stored document of a <see cref="LoanBook"/>.</summary>
internal sealed record StoredLoans(IReadOnlyList<Loan> Loans, IReadOnlyList<UnusedPacket> Unused);

/// <summary>A packet that has arrived, and that the site has not used so far.</summary>
internal sealed record UnusedPacket(string Content, string From, int Bytes);
