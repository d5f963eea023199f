using System.Buffers;
using FlameEdge.Federated.Exchange;
using FlameEdge.Parameters;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Training;

/// <summary>The state of a trainer's round, from the received model to the sent update.</summary>
/// <param name="request">The model's message.</param>
/// <param name="superseded">Cancelled when work on the round has become pointless.</param>
internal sealed class LocalRound(ModelRequest request, CancellationToken superseded)
{
    /// <summary>The model's message.</summary>
    public ModelRequest Request { get; } = request;

    /// <summary>The head of the model's message.</summary>
    public ModelHead Terms => Request.Head;

    /// <summary>The round's number, from 1.</summary>
    public int Number => Request.Round;

    /// <summary>Cancelled when work on the round has become pointless.</summary>
    public CancellationToken Superseded { get; } = superseded;

    /// <summary>The seed for all random draws of the training.</summary>
    public required ulong Seed { get; init; }

    /// <summary>The received model, followed by the optimizer's shared state.</summary>
    public ReadOnlyMemory<float> Received { get; set; }

    /// <summary>The model that training starts from; empty for the received one.</summary>
    public ReadOnlyMemory<float> Start { get; set; }

    /// <summary>The change from training, followed by the optimizer's extra values.</summary>
    public required ParameterSet Change { get; init; }

    /// <summary>The timestamp at which training was started, before any wait for a processor.</summary>
    public long BeganAt { get; set; }

    /// <summary>The head of the update.</summary>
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

    /// <summary>The encoded update.</summary>
    public ReadOnlySequence<byte> Body { get; set; }

    /// <summary>True if the update was stored before, and only has to be sent again.</summary>
    public bool IsRepeated { get; set; }

    /// <summary>Completes when the update is durable.</summary>
    public Task Kept { get; set; } = Task.CompletedTask;
}
