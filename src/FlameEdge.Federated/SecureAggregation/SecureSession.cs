using System.Buffers;
using System.Buffers.Binary;
using FlameEdge.Diagnostics;
using FlameEdge.Federated.Privacy;
using FlameEdge.Topology;

namespace FlameEdge.Federated.SecureAggregation;

/// <summary>A member's part in one attempt at a round. Asked again, it gives the same masked bytes. Not thread-safe.</summary>
internal sealed class SecureSession : IDisposable
{
    private readonly SecureClient _client;
    private readonly byte _index;
    private List<byte> _partners = [];
    private bool _hasShared;
    private byte[]? _masked;

    /// <param name="begin">The aggregator's first message.</param>
    /// <param name="self">This member.</param>
    /// <param name="spec">The job's settings for secure aggregation.</param>
    /// <exception cref="PayloadException">This member is not named, or the threshold is below what the job asks for.</exception>
    public SecureSession(SecureMessage begin, int round, WorkerId self, SecureAggregationSpec spec)
    {
        if (begin.Places is not { } places || !places.TryGetValue(self.Value, out _index) || _index == 0 || begin.Run is null)
        {
            throw new PayloadException($"the secure sum does not name {self} as a member");
        }

        if (begin.Threshold < spec.ThresholdOf(places.Count))
        {
            throw new PayloadException(
                $"the secure sum of {places.Count} members has the threshold {begin.Threshold}, but the job requires {spec.ThresholdOf(places.Count)}"
            );
        }

        Run = begin.Run;
        Round = round;
        Attempt = begin.Attempt;
        _client = new SecureClient(_index, new MaskedRing(64, spec.FractionBits), begin.Threshold, ContextOf(Run, round, Attempt));
    }

    public string Run { get; }

    public int Round { get; }

    public string Attempt { get; }

    /// <summary>True when the partners are known, so that an update can be masked.</summary>
    public bool IsReady { get; private set; }

    /// <summary>The context to which all keys of an attempt are bound.</summary>
    public static string ContextOf(string run, int round, string attempt) => $"{run} {round} {attempt}";

    /// <summary>Answers a step; null if the step needs no answer.</summary>
    /// <exception cref="PayloadException">The step is invalid or out of order, which an honest aggregator never causes.</exception>
    public SecureMessage? Answer(SecureMessage message)
    {
        switch (message)
        {
            case { Step: SecureMessage.Begin }:
                return new()
                {
                    Step = SecureMessage.Keys,
                    Attempt = Attempt,
                    Members = [_client.Member],
                };
            case { Step: SecureMessage.Keys, Members: { } members } when !_hasShared:
                _hasShared = true;
                return new()
                {
                    Step = SecureMessage.Shares,
                    Attempt = Attempt,
                    Sealed = new(_client.Share(members)),
                };
            case { Step: SecureMessage.Shares, Sealed: { } shares, Partners: { } named } when _partners.Count == 0:
                foreach (var (from, content) in shares)
                {
                    _client.Receive(from, content);
                }

                _partners = named;
                IsReady = true;
                return null;
            case { Step: SecureMessage.Reveal, Counted: { } counted, Dropped: { } dropped }:
                return new()
                {
                    Step = SecureMessage.Reveal,
                    Attempt = Attempt,
                    Revealed = _client.Reveal(counted, dropped),
                };
            default:
                throw new PayloadException($"step '{message.Step}' is not expected now");
        }
    }

    /// <summary>Returns the masked update as 64-bit little-endian numbers.</summary>
    /// <exception cref="ArgumentException">A value does not fit.</exception>
    public ReadOnlySequence<byte> Mask(ReadOnlySpan<float> values)
    {
        if (_masked is null)
        {
            var numbers = _client.Mask(values, _partners);
            _masked = new byte[numbers.Length * sizeof(ulong)];
            for (var i = 0; i < numbers.Length; i++)
            {
                BinaryPrimitives.WriteUInt64LittleEndian(_masked.AsSpan(i * sizeof(ulong)), numbers[i]);
            }
        }

        return new(_masked);
    }

    /// <inheritdoc/>
    public void Dispose() => _client.Dispose();
}
