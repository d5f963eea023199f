namespace FlameEdge.Tasklets;

/// <summary>Decides which step runs next.</summary>
public enum Flow
{
    /// <summary>The next step of the chain.</summary>
    Next,

    /// <summary>Returns to the start of the innermost loop, whose exit test runs first.</summary>
    Again,

    /// <summary>Leaves the innermost loop.</summary>
    Leave,
}

/// <summary>A step of a program, or several in one: <c>initialize >> Loop.Until(done, fetch >> train >> upload)</c>. Immutable.</summary>
public abstract record Step(string Name)
{
    /// <summary>Runs to the end; an exception ends the role.</summary>
    public abstract Task<Flow> RunAsync(CancellationToken cancellationToken);

    /// <summary>First <paramref name="left"/>, then <paramref name="right"/>.</summary>
    public static Chain operator >>(Step left, Step right) => Then(left, right);

    /// <summary>First <paramref name="left"/>, then <paramref name="right"/>.</summary>
    public static Chain Then(Step left, Step right) => new([.. Flatten(left), .. Flatten(right)]);

    private static IReadOnlyList<Step> Flatten(Step step) => step is Chain chain ? chain.Steps : [step];
}

/// <summary>A step with a name and a method.</summary>
public sealed record Tasklet(string Name, Func<CancellationToken, Task<Flow>> Work) : Step(Name)
{
    /// <summary>Creates a tasklet that always continues with the next step.</summary>
    public Tasklet(string name, Func<CancellationToken, Task> work)
        : this(name, async cancellationToken =>
        {
            await work(cancellationToken);
            return Flow.Next;
        }) { }

    /// <inheritdoc/>
    public override Task<Flow> RunAsync(CancellationToken cancellationToken)
    {
        cancellationToken.ThrowIfCancellationRequested();
        return Work(cancellationToken);
    }
}
