using FlameEdge.Diagnostics;
using FlameEdge.Torch.Modules;
using static TorchSharp.torch;

namespace FlameEdge.Torch.Training;

/// <summary>Calls a loss that the program has added, and checks its result.</summary>
internal sealed class OwnLoss(string name, LossFunction compute)
{
    // Rounding can take a loss of zero a little below it.
    private const float LeastOfRow = -1e-4f;

    public string Name => name;

    /// <summary>The loss of a batch, as one float32. Call it within a dispose scope, and during a turn at the generator.</summary>
    /// <exception cref="UserCodeException">The loss fails, gives no single number, or loses the gradient of the logits.</exception>
    public Tensor Of(Tensor logits, Tensor labels)
    {
        // The user's code may dispose its arguments.
        var rows = logits.size(0);
        var needsGradient = logits.requires_grad;
        Tensor? loss;
        try
        {
            loss = compute(logits, labels);
        }
        catch (Exception error) when (UserFaults.IsWrapped(error))
        {
            throw UserFaults.Failed(UserFaults.Loss, name, $"on a batch of {rows}", error);
        }

        if (loss is null || loss.IsInvalid)
        {
            throw Unusable("returned null or a disposed tensor; take the result out of your dispose scope with MoveToOuterDisposeScope()");
        }

        if (loss.numel() != 1)
        {
            throw Unusable(
                $"must give a single number, but gave {UserFaults.TextOf(loss.shape)} for a batch of {rows}; end it with mean()"
            );
        }

        if (needsGradient && !loss.requires_grad)
        {
            throw Unusable(
                "has no gradient, so nothing would be learned; compute it from the logits without detach, argmax, item or no_grad"
            );
        }

        return loss.dtype == ScalarType.Float32 ? loss : loss.to_type(ScalarType.Float32);
    }

    /// <summary>Checks the loss of one row for the methods that choose rows or workers by its size.</summary>
    /// <exception cref="UserCodeException">The loss is below zero.</exception>
    public void RequireNotNegative(float loss)
    {
        if (loss < LeastOfRow)
        {
            throw Unusable("is below 0 for a row, but oort and fedbalancer need losses of at least 0; add a constant to it");
        }
    }

    private UserCodeException Unusable(string fault) => UserFaults.Unusable(UserFaults.Loss, name, fault);
}
