using System.Buffers;
using FlameEdge.Federated.Exchange;
using FlameEdge.Parameters;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Training;

/// <summary>A trainer's round, from the model that asks for it to the update that leaves.</summary>
/// <param name="request">The model's message.</param>
/// <param name="superseded">Cancelled when work on the round has become pointless.</param>
internal sealed class LocalRound(ModelRequest request, CancellationToken superseded)
{
    /// <summary>The model's message.</summary>
    public ModelRequest Request { get; } = request;

    /// <summary>Its terms.</summary>
    public ModelHead Terms => Request.Head;

    /// <summary>Counted from 1.</summary>
    public int Number => Request.Round;

    /// <summary>Cancelled when work on the round has become pointless.</summary>
    public CancellationToken Superseded { get; } = superseded;

    /// <summary>Decides all that is drawn in its training.</summary>
    public required ulong Seed { get; init; }

    /// <summary>The received model, and what travelled behind it.</summary>
    public ReadOnlyMemory<float> Received { get; set; }

    /// <summary>The model that training starts from; empty for the received one.</summary>
    public ReadOnlyMemory<float> Start { get; set; }

    /// <summary>What training changed, and what travels behind it.</summary>
    public required ParameterSet Change { get; init; }

    /// <summary>When training was begun, as a timestamp: waiting for a processor is part of it.</summary>
    public long BeganAt { get; set; }

    /// <summary>What the update says of itself.</summary>
    public UpdateHead Head { get; set; } =
        new()
        {
            Run = request.Head.Run,
            Base = request.Head.Base,
            Ticket = request.Head.Ticket,
            Plan = request.Head.Plan,
            Samples = 0,
        };

    /// <summary>The aggregator that gets the update.</summary>
    public WorkerId Receiver { get; set; } = request.From;

    /// <summary>The update as it travels.</summary>
    public ReadOnlySequence<byte> Body { get; set; }

    /// <summary>True where the update was made and kept before, and only has to be sent again.</summary>
    public bool IsRepeated { get; set; }

    /// <summary>Completes when the update is durable.</summary>
    public Task Kept { get; set; } = Task.CompletedTask;
}
