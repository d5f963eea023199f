using System.Buffers;
using System.Buffers.Binary;
using System.Security.Cryptography;
using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Federated.Collecting;
using FlameEdge.Federated.Exchange;
using FlameEdge.Federated.Privacy;
using FlameEdge.Parameters;
using FlameEdge.Tasklets;
using FlameEdge.Topology;

namespace FlameEdge.Federated.SecureAggregation;

/// <summary>The aggregator's state of one attempt at a secure round.</summary>
internal sealed class SecureAttempt
{
    private readonly string _name = Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(16));
    private readonly Dictionary<string, byte> _places;
    private readonly Dictionary<WorkerId, SecureMember> _keys = [];
    private readonly Dictionary<WorkerId, Dictionary<byte, byte[]>> _shares = [];
    private readonly Dictionary<WorkerId, StoredUpdate> _updates = [];
    private readonly Dictionary<byte, SecureReveal> _reveals = [];
    private readonly HashSet<WorkerId> _lost = [];
    private readonly RoundTerms _terms;
    private readonly ParameterLayout _layout;
    private readonly MaskedRing _ring;
    private readonly double _largest;
    private readonly int _threshold;
    private readonly int _needed;
    private readonly ulong[] _numbers;
    private SecureSum? _sum;
    private string? _failure;

    public SecureAttempt(
        RoleContext context,
        SecureAggregationSpec spec,
        RoundTerms terms,
        IReadOnlyList<WorkerId> cohort,
        ParameterLayout layout,
        int quorum
    )
    {
        (_terms, _layout, _largest) = (terms, layout, context.Job.Rounds.LargestValue);
        _places = cohort
            .OrderBy(worker => worker.Value, StringComparer.Ordinal)
            .Select((worker, index) => (worker, index))
            .ToDictionary(entry => entry.worker.Value, entry => (byte)(entry.index + 1), StringComparer.Ordinal);
        _threshold = spec.ThresholdOf(cohort.Count);
        _needed = Math.Max(_threshold, quorum);
        _ring = new MaskedRing(64, spec.FractionBits);
        _numbers = new ulong[layout.Length];
        Round = new CollectedRound(terms, cohort, layout.Length)
        {
            Sum = new ExactSum(layout.Length, terms.Step),
            Clock = new(context, context.Job.Rounds.Deadline),
        };
    }

    public CollectedRound Round { get; }

    /// <summary>True while members may still join.</summary>
    public bool IsOpen { get; private set; } = true;

    public IReadOnlyCollection<WorkerId> WithKeys => _keys.Keys;

    public IReadOnlyCollection<WorkerId> WithShares => _shares.Keys;

    public Dictionary<WorkerId, StoredUpdate>.KeyCollection WithUpdate => _updates.Keys;

    public bool HasEnoughReveals => _reveals.Count >= _threshold;

    public bool Has(WorkerId worker) => _places.ContainsKey(worker.Value);

    public bool HasKeysOf(IEnumerable<WorkerId> present) =>
        _keys.Count >= _needed && present.Where(Has).All(worker => _keys.ContainsKey(worker) || _lost.Contains(worker));

    public bool HasSharesOf(IEnumerable<WorkerId> present) => _shares.Count >= _needed && Left(_keys.Keys, _shares.ContainsKey, present);

    public bool HasUpdatesOf(IEnumerable<WorkerId> present) => Left(_shares.Keys, _updates.ContainsKey, present);

    public bool CloseKeys()
    {
        IsOpen = false;
        return IsEnough(_keys.Count, "gave keys");
    }

    public bool CloseShares()
    {
        _sum = new SecureSum(
            _ring,
            _layout.Length,
            _keys.Where(entry => _shares.ContainsKey(entry.Key)).Select(entry => entry.Value),
            _threshold,
            SecureSession.ContextOf(_terms.Run, _terms.Round, _name)
        );
        return IsEnough(_shares.Count, "gave shares of their secrets");
    }

    public bool CloseUpdates() => IsEnough(_updates.Count, "sent an update");

    public SecureMessage Begin() =>
        new()
        {
            Step = SecureMessage.Begin,
            Attempt = _name,
            Run = _terms.Run,
            Threshold = _threshold,
            Places = _places,
        };

    public SecureMessage Roster() =>
        new()
        {
            Step = SecureMessage.Keys,
            Attempt = _name,
            Members = [.. _keys.Values.OrderBy(member => member.Index)],
        };

    public SecureMessage SharesFor(WorkerId partner)
    {
        var index = _keys[partner].Index;
        return new()
        {
            Step = SecureMessage.Shares,
            Attempt = _name,
            Partners = [.. _shares.Keys.Select(worker => _keys[worker].Index).Order()],
            Sealed = _shares
                .Where(entry => entry.Key != partner && entry.Value.ContainsKey(index))
                .ToDictionary(entry => _keys[entry.Key].Index, entry => entry.Value[index]),
        };
    }

    public SecureMessage Question() =>
        new()
        {
            Step = SecureMessage.Reveal,
            Attempt = _name,
            Counted = [.. _sum!.Counted.Order()],
            Dropped = [.. _sum.Dropped],
        }; // CloseShares has created the sum, so it is not null.

    /// <summary>Stops waiting for a member that has left. The data that it has sent is kept.</summary>
    public void Lose(WorkerId worker) => _lost.Add(worker);

    /// <exception cref="PayloadException">The message does not fit the current step.</exception>
    public void Take(WorkerId from, SecureMessage message)
    {
        if (message.Attempt != _name || !_places.TryGetValue(from.Value, out var index))
        {
            return;
        }

        switch (message)
        {
            case { Step: SecureMessage.Keys, Members: [var member] } when IsOpen:
                if (member.Index != index)
                {
                    throw new PayloadException($"member {index} sent the keys of member {member.Index}");
                }

                _lost.Remove(from);
                _keys[from] = member;
                break;
            case { Step: SecureMessage.Shares, Sealed: { } content } when !IsOpen && _sum is null && _keys.ContainsKey(from):
                if (_keys.Any(entry => entry.Key != from && !content.ContainsKey(entry.Value.Index)))
                {
                    throw new PayloadException("shares for some members are missing");
                }

                _shares[from] = content;
                break;
            case { Step: SecureMessage.Reveal, Revealed: { } revealed } when _updates.ContainsKey(from):
                _reveals[index] = revealed;
                break;
        }
    }

    /// <exception cref="PayloadException">The message is not a masked update of the expected length.</exception>
    public void Add(WorkerId from, Message message)
    {
        var head = FederatedJson.Read(message.Head.Span, FederatedJson.Default.UpdateHead);
        if (head.Attempt != _name || _sum is null || !_shares.ContainsKey(from) || _updates.ContainsKey(from))
        {
            return;
        }

        if (head.Samples <= 0 || head.Base != _terms.Base || message.Body.Length != (long)_numbers.Length * sizeof(ulong))
        {
            throw new PayloadException(
                $"{message.Body.Length} bytes with the weight {head.Samples} are not a masked update of {_numbers.Length} values"
            );
        }

        var body = message.Body.ToArray();
        for (var i = 0; i < _numbers.Length; i++)
        {
            _numbers[i] = BinaryPrimitives.ReadUInt64LittleEndian(body.AsSpan(i * sizeof(ulong)));
        }

        _sum.Add(_keys[from].Index, _numbers);
        _updates[from] = new StoredUpdate
        {
            Member = from.Value,
            Round = _terms.Round,
            Run = head.Run,
            Base = head.Base,
            Samples = head.Samples,
            Blob = string.Empty,
        }.After(Round.Seconds, head.Cores);
    }

    /// <summary>Unmasks the sum and counts its members. If that fails, no member is counted.</summary>
    public CollectedRound Finish(out string? why)
    {
        try
        {
            if (_failure is null && !HasEnoughReveals)
            {
                _failure = $"only {_reveals.Count} members stayed to unmask the sum, and {_threshold} are needed";
            }

            if (_failure is null)
            {
                Count(_sum!.Finish(_reveals)); // All steps were closed without a failure, so the sum is not null.
            }
        }
        catch (Exception error) when (error is PayloadException or CryptographicException or ArgumentException)
        {
            _failure = error.Message;
        }

        why = _failure;
        return Round;
    }

    private void Count(double[] total)
    {
        var weight = _updates.Values.Sum(update => update.Samples);
        var mean = new float[total.Length];
        for (var i = 0; i < total.Length; i++)
        {
            mean[i] = (float)(total[i] / weight);
        }

        if (!(ParameterMath.LargestMagnitude(mean) <= _largest) || Round.Sum!.Add(weight, mean) != SumRefusal.None)
        {
            _failure = $"the sum is out of range: a member sent no update, or one beyond rounds.largestValue ({_largest})";
            return;
        }

        foreach (var (worker, update) in _updates)
        {
            Round.Count(worker, update, (long)_numbers.Length * sizeof(ulong));
        }
    }

    private bool Left(IEnumerable<WorkerId> asked, Func<WorkerId, bool> has, IEnumerable<WorkerId> present)
    {
        var here = present.ToHashSet();
        return asked.All(worker => has(worker) || _lost.Contains(worker) || !here.Contains(worker));
    }

    private bool IsEnough(int count, string did)
    {
        _failure = count >= _needed ? null : $"{count} of {_needed} members {did}";
        return _failure is null;
    }
}
