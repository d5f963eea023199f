using System.Buffers;
using FlameEdge.Diagnostics;
using FlameEdge.Parameters;
using FlameEdge.Parameters.Codecs;
using FlameEdge.Rounds;
using FlameEdge.State;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Exchange;

/// <summary>Encodes a worker's change with the channel's codec and stores it.</summary>
/// <remarks>
/// The error that the codec left out is stored in the same commit, and is added to the next update. A repeated round thus starts from the
/// same error and gives the same bytes.
/// </remarks>
internal sealed class UpdateWriter(UpdateCodec codec, IStateStore state, WorkerId owner)
{
    private readonly LastUpdateStore _outbox = new(state, owner);
    private ArrayBufferWriter<byte>? _output;

    /// <summary>Encodes a change and stores it in place of the previous one.</summary>
    /// <remarks>
    /// The body may be a view of <paramref name="change"/>, which must not be modified while the body is used. If the codec keeps an error,
    /// <paramref name="change"/> holds that error afterwards.
    /// </remarks>
    public Task<(OutboxEntry Entry, ReadOnlySequence<byte> Body)> KeepAsync(
        int round,
        UpdateHead head,
        ParameterSet change,
        List<WorkerVerdict>? report,
        CancellationToken cancellationToken
    ) => KeepAsync(round, head, change, report, [], cancellationToken);

    /// <summary>Encodes and stores a change, and commits <paramref name="also"/> with it.</summary>
    public async Task<(OutboxEntry Entry, ReadOnlySequence<byte> Body)> KeepAsync(
        int round,
        UpdateHead head,
        ParameterSet change,
        List<WorkerVerdict>? report,
        IReadOnlyList<StateChange> also,
        CancellationToken cancellationToken
    )
    {
        var (body, kept) = await WriteAsync(round, head, change, report, default, also, cancellationToken);
        return (await kept, body);
    }

    /// <summary>
    /// The state that this worker carried when <paramref name="round"/> began, as it was passed to <see cref="WriteAsync"/>; null if there
    /// is none.
    /// </summary>
    public async Task<byte[]?> CarriedAsync(string run, int round, int ticket, CancellationToken cancellationToken) =>
        await BeforeAsync(run, round, ticket, entry => entry.Carried, cancellationToken) is { } blob
            ? await state.BlobsOf(owner).ReadAsync(blob, cancellationToken)
            : null;

    /// <summary>The state that this worker carries after its last update of a run; null if there is none.</summary>
    public async Task<byte[]?> CarriedAsync(string run, CancellationToken cancellationToken) =>
        await _outbox.LastAsync(cancellationToken) is { Carried.After: { } blob } last && last.Head.Run == run
            ? await state.BlobsOf(owner).ReadAsync(blob, cancellationToken)
            : null;

    /// <summary>
    /// Like <c>KeepAsync</c>, but returns the body while it is still being stored. Sending may begin, but must not complete before the body
    /// is stored.
    /// </summary>
    public async Task<(ReadOnlySequence<byte> Body, Task<OutboxEntry> Kept)> WriteAsync(
        int round,
        UpdateHead head,
        ParameterSet change,
        List<WorkerVerdict>? report,
        ReadOnlySequence<byte> carried,
        IReadOnlyList<StateChange> also,
        CancellationToken cancellationToken
    )
    {
        if (!codec.KeepsError)
        {
            var body = Encode(change);
            return (
                body,
                Task.Run(
                    async () => await _outbox.SaveAsync(round, head, body, report, new(null, await CarryAsync()), also, cancellationToken),
                    CancellationToken.None
                )
            );
        }

        var before = await BeforeAsync(head.Run, round, head.Ticket, entry => entry.Error, cancellationToken);
        var isSound = await TryAddErrorAsync(before, change, cancellationToken);
        var written = Write(change, output => codec.EncodeKeepingError(change.Layout, change.Values, output));
        return (written, Task.Run(SaveAsync, CancellationToken.None));

        async Task<OutboxEntry> SaveAsync()
        {
            // The change now holds the error.
            var after = isSound
                ? await state.BlobsOf(owner).PutAsync(ModelWriter.Encode(UpdateCodec.Plain, change), cancellationToken)
                : before;
            CrashPoint.Reach("error-kept");
            return await _outbox.SaveAsync(
                round,
                head,
                written,
                report,
                new(new(before, after), await CarryAsync()),
                also,
                cancellationToken
            );
        }

        async Task<CarriedBlobs?> CarryAsync() =>
            carried.IsEmpty
                ? null
                : new(
                    await BeforeAsync(head.Run, round, head.Ticket, entry => entry.Carried, cancellationToken),
                    await state.BlobsOf(owner).PutAsync(carried, cancellationToken)
                );
    }

    /// <summary>Encodes a change without storing it. Not for a codec that keeps an error.</summary>
    public ReadOnlySequence<byte> Encode(ParameterSet change) =>
        codec.IsPlain ? ModelWriter.Encode(codec, change) : Write(change, output => codec.Encode(change.Layout, change.Values, output));

    /// <summary>Gives up the buffer of the last body. A part of it may still be in transfer.</summary>
    public void Abandon() => _output = null;

    // The last update belongs to the previous round, or to this round if it is repeated.
    private async Task<string?> BeforeAsync(
        string run,
        int round,
        int ticket,
        Func<OutboxEntry, CarriedBlobs?> of,
        CancellationToken cancellationToken
    ) =>
        await _outbox.LastAsync(cancellationToken) is { } last && last.Head.Run == run && of(last) is { } blobs
            ? last.Round < round || last.Head.Ticket < ticket
                ? blobs.After
                : blobs.Before
            : null;

    // An update that is not finite will be refused, and its error would spoil all later updates. If the error's file is lost, the worker
    // starts from no error, as in the first round. That costs a little accuracy, once.
    private async Task<bool> TryAddErrorAsync(string? blob, ParameterSet change, CancellationToken cancellationToken)
    {
        try
        {
            using var error = blob is null ? null : await state.BlobsOf(owner).OpenAsync(blob, cancellationToken);
            if (error is not null)
            {
                UpdateCodec.Plain.DecodeAndAdd(error.Bytes, change.Layout, change.Values);
            }

            return float.IsFinite(ParameterMath.LargestMagnitude(change.Values));
        }
        catch (PayloadException)
        {
            return false;
        }
    }

    private ReadOnlySequence<byte> Write(ParameterSet change, Action<IBufferWriter<byte>> write)
    {
        _output ??= new ArrayBufferWriter<byte>(checked((int)codec.LargestBytesOf(change.Layout.Length)));
        _output.ResetWrittenCount();
        write(_output);
        return new ReadOnlySequence<byte>(_output.WrittenMemory);
    }
}
