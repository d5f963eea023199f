using FlameEdge.Diagnostics;

namespace FlameEdge.Torch.Modules;

/// <summary>Creates the errors that name a user's module or loss.</summary>
internal static class UserFaults
{
    public const string Module = "module";
    public const string Loss = "loss";

    /// <summary>False for exceptions that callers handle by their type, and which therefore pass unchanged.</summary>
    public static bool IsWrapped(Exception error) => error is not (FlameEdgeException or OutOfMemoryException);

    /// <summary>Wraps an exception from the user's code.</summary>
    /// <param name="kind"><see cref="Module"/> or <see cref="Loss"/>.</param>
    /// <param name="name">Its name in the job.</param>
    /// <param name="when">What was running, such as <c>in forward</c>.</param>
    /// <param name="error">The exception.</param>
    public static UserCodeException Failed(string kind, string name, string when, Exception error)
    {
        // TorchSharp reports the use of a disposed tensor with these words.
        var remedy = error.Message.Contains("empty handle", StringComparison.Ordinal)
            ? "It uses a disposed tensor. FlameEdge disposes the tensors of each call, so create lasting ones before the first call"
            : "Correct the program that adds it";
        return new(kind, name, $"the {kind} '{name}' failed {when} with {error.GetType().Name}: {FirstLineOf(error)}. {remedy}", error);
    }

    /// <summary>The error for a result that cannot be used.</summary>
    public static UserCodeException Unusable(string kind, string name, string fault) => new(kind, name, $"the {kind} '{name}' {fault}");

    /// <summary>A shape for messages: <c>[32, 3]</c>.</summary>
    public static string TextOf(IEnumerable<long> shape) => $"[{string.Join(", ", shape)}]";

    // libtorch appends its native stack to a message.
    private static string FirstLineOf(Exception error) => error.Message.Split('\n')[0].Trim().TrimEnd('.');
}
