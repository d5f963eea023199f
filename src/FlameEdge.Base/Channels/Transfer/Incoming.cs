using System.Buffers;
using System.IO.Hashing;
using FlameEdge.Topology;

namespace FlameEdge.Channels.Transfer;

/// <summary>A message that is being assembled. Not thread-safe: the exchange's lock guards it.</summary>
/// <remarks>
/// The receiver requests a window of chunks and refills it when half have arrived. The window grows with every chunk and halves at a stall.
/// It never exceeds the measured number of chunks per second.
/// </remarks>
internal sealed class Incoming : IDisposable
{
    /// <summary>The initial window, in chunks, for an unknown sender.</summary>
    public const int FirstWindow = 4;

    // With a window of one chunk, a slow link would be idle during each request.
    private const int MinWindow = 2;
    private const int MaximumStallFactor = 10;

    // A chunk of 256 KiB takes 21 s at 12 KB/s.
    private static readonly TimeSpan s_longestPacket = TimeSpan.FromSeconds(60);
    private static readonly TimeSpan s_ratePeriod = TimeSpan.FromSeconds(1);

    private readonly TimeProvider _time;
    private readonly TransferOptions _options;
    private readonly AssemblyBuffer _buffer;
    private readonly ChunkMap _here;
    private readonly ChunkMap _awaited;
    private readonly ChunkMap _listed;

    // Holds only awaited chunks, so the window limits its size. An offer may have millions of chunks.
    private readonly Dictionary<int, int> _askedIn = [];
    private XxHash128 _hash = new();
    private int _hashedCount;
    private int _furthest = -1;
    private int _nextToAsk;
    private int _window;
    private int _carriedInPeriod;
    private int _carriedInSecond = int.MaxValue;
    private long _periodStart;
    private TimeSpan _stallAfter;
    private int _tries;
    private bool _isAllLost;
    private (int Request, int Index) _newest;

    public Incoming(
        WorkerId from,
        PacketHeader offer,
        byte[] head,
        bool isRepair,
        int window,
        ChannelEndpoint end,
        TransferOptions options,
        TimeProvider time
    )
    {
        From = from;
        Offer = offer;
        Head = head;
        IsRepair = isRepair;
        _window = window;
        _options = options;
        _time = time;
        _here = new ChunkMap(offer.ChunkCount);
        _buffer = AssemblyBuffer.For(end, from, offer, _here, options);
        _awaited = new ChunkMap(offer.ChunkCount);
        _listed = new ChunkMap(offer.ChunkCount);
        _stallAfter = options.StallAfter;
        ProgressAt = _periodStart = time.GetTimestamp();
        _hash.Append(head);
        HashHere();
        IsRepair |= _here.Count > 0;
    }

    public WorkerId From { get; }

    public PacketHeader Offer { get; }

    public byte[] Head { get; }

    /// <summary>True if the stream of chunks has passed or was interrupted. Every request then lists the chunks that it needs.</summary>
    public bool IsRepair { get; private set; }

    /// <summary>The number of chunks requested at once. The next message of this sender may start with it.</summary>
    public int Window => _window;

    /// <summary>The number of requests so far.</summary>
    public int Requests { get; private set; }

    /// <summary>When a chunk last arrived (a timestamp).</summary>
    public long ProgressAt { get; private set; }

    /// <summary>When the missing chunks were last requested or probed for (a timestamp).</summary>
    public long AskedAt { get; private set; }

    /// <summary>True if all chunks are here. A body that was kept in a file may be complete from the start.</summary>
    public bool IsComplete => _here.Count == Offer.ChunkCount;

    /// <summary>
    /// True if no chunk has arrived for so long that the requested ones may be lost. The timeout is longer while other bytes arrive and
    /// no chunk was skipped, because the chunks are then probably queued.
    /// </summary>
    public bool IsStalled(IPacketPort port)
    {
        var isInLine = port.IsReceiving && !IsOvertaken;
        var patience = isInLine ? Max(_stallAfter * MaximumStallFactor, s_longestPacket) : _stallAfter;
        return _time.GetElapsedTime(Math.Max(ProgressAt, AskedAt)) >= patience;
    }

    // Chunks arrive in order, so a missing chunk before a received one was dropped.
    private bool IsOvertaken => _awaited.Count > 0 && _awaited.NextFrom(0) < _furthest;

    public Message Message =>
        new()
        {
            Kind = Offer.MessageKind,
            Round = Offer.Round,
            Head = Head,
            Body = _buffer.ToSequence(),
        };

    /// <summary>True if an offer has the same content and the same chunks.</summary>
    public bool Matches(PacketHeader offer) =>
        offer.ContentHash == Offer.ContentHash
        && offer.BodyBytes == Offer.BodyBytes
        && offer.ChunkBytes == Offer.ChunkBytes
        && offer.ChunkCount == Offer.ChunkCount;

    /// <summary>Stores a chunk. Returns false if it is a duplicate.</summary>
    /// <exception cref="IOException">The assembly folder cannot be written.</exception>
    public bool Take(int index, ReadOnlySpan<byte> bytes, int windowLimit)
    {
        if (_here.Has(index))
        {
            return false;
        }

        _buffer.Write((long)index * Offer.ChunkBytes, bytes);
        _here.Add(index);
        _awaited.Remove(index);
        _askedIn.Remove(index, out var request);
        if ((request, index).CompareTo(_newest) > 0)
        {
            _newest = (request, index);
        }

        _furthest = Math.Max(_furthest, index);
        HashOn(index, bytes);
        ProgressAt = _time.GetTimestamp();
        _stallAfter = _options.StallAfter;
        Measure();
        _window = Math.Min(windowLimit, Math.Max(MinWindow, Math.Min(_window + 1, _carriedInSecond)));
        return true;
    }

    /// <summary>Adds chunks to the request once half of the window has arrived. Returns true if there is more to request.</summary>
    public bool Refill()
    {
        if (_nextToAsk >= Offer.ChunkCount || _awaited.Count > _window / 2)
        {
            return false;
        }

        var from = _nextToAsk;
        while (_nextToAsk < Offer.ChunkCount && _awaited.Count < _window)
        {
            if (!_here.Has(_nextToAsk))
            {
                _awaited.Add(_nextToAsk);
            }

            _nextToAsk++;
        }

        return _nextToAsk > from;
    }

    /// <summary>Treats the requested chunks as lost, and halves the window.</summary>
    public void Stall()
    {
        IsRepair = true;
        _isAllLost = true;
        _window = Math.Max(1, _window / 2);
        Refill();
    }

    /// <summary>Starts the timeout again, and doubles it.</summary>
    public void WaitLonger()
    {
        AskedAt = _time.GetTimestamp();
        _stallAfter =
            _stallAfter * 2 < _options.StallAfter * MaximumStallFactor ? _stallAfter * 2 : _options.StallAfter * MaximumStallFactor;
    }

    /// <summary>
    /// Builds the payload of the next request. A chunk is requested again only if it counts as lost or later ones have arrived. The others
    /// are in transit and would arrive twice.
    /// </summary>
    public byte[] ToRequest()
    {
        AskedAt = _time.GetTimestamp();
        Requests++;
        _listed.Clear();
        for (var index = _awaited.NextFrom(0); index >= 0; index = _awaited.NextFrom(index + 1))
        {
            // Chunks come in the order they are asked for.
            if (_isAllLost || !_askedIn.TryGetValue(index, out var request) || (request, index).CompareTo(_newest) < 0)
            {
                _listed.Add(index);
                _askedIn[index] = Requests;
            }
        }

        _isAllLost = false;
        return ChunkRequest.Write(_nextToAsk, IsRepair ? _listed : null);
    }

    /// <summary>Whether the complete content is what was offered.</summary>
    public bool IsVerified() => _hash.GetCurrentHashAsUInt128() == Offer.ContentHash;

    /// <summary>Discards the content so that it is sent again. Returns false if the limit of tries is reached.</summary>
    public bool StartOver()
    {
        _here.Clear();
        _awaited.Clear();
        _askedIn.Clear();
        _nextToAsk = 0;
        _furthest = -1;
        _hashedCount = 0;
        IsRepair = true;
        _hash = new XxHash128();
        _hash.Append(Head);
        _buffer.StartOver();
        return ++_tries < _options.MaximumTries;
    }

    public void Dispose() => _buffer.Dispose();

    /// <summary>Releases the buffer but keeps its file, if any.</summary>
    public void Suspend() => _buffer.Suspend();

    /// <summary>Hashes chunks in order, while their bytes are in the cache. Chunks that arrived early are read back.</summary>
    private void HashOn(int index, ReadOnlySpan<byte> bytes)
    {
        if (index != _hashedCount)
        {
            return;
        }

        Append(bytes);
        _hashedCount++;
        HashHere();
    }

    /// <summary>Hashes the following chunks that have already arrived.</summary>
    private void HashHere()
    {
        if (_hashedCount >= Offer.ChunkCount || !_here.Has(_hashedCount))
        {
            return;
        }

        var early = ArrayPool<byte>.Shared.Rent(Offer.ChunkBytes);
        for (; _hashedCount < Offer.ChunkCount && _here.Has(_hashedCount); _hashedCount++)
        {
            var chunk = early.AsSpan(0, Offer.LengthOf(_hashedCount));
            _buffer.Read((long)_hashedCount * Offer.ChunkBytes, chunk);
            Append(chunk);
        }

        ArrayPool<byte>.Shared.Return(early);
    }

    private void Append(ReadOnlySpan<byte> bytes)
    {
        _hash.Append(bytes);
        _buffer.Follow(bytes);
    }

    private static TimeSpan Max(TimeSpan one, TimeSpan other) => one > other ? one : other;

    private void Measure()
    {
        _carriedInPeriod++;
        var elapsed = _time.GetElapsedTime(_periodStart);
        if (elapsed >= s_ratePeriod)
        {
            _carriedInSecond = Math.Max(1, (int)(_carriedInPeriod / elapsed.TotalSeconds));
            _carriedInPeriod = 0;
            _periodStart = _time.GetTimestamp();
        }
    }
}
