using System.Globalization;
using FlameEdge.Diagnostics;
using FlameEdge.Federated;
using FlameEdge.Federated.Selection;
using FlameEdge.Tasklets;
using FlameEdge.Testing;

namespace FlameEdge.Sdk.Tests;

/// <summary>Faults in the code of a user's own program.</summary>
public class UserCodeTests
{
    [Theory]
    [InlineData("abc", "train", "FormatException")]
    [InlineData("1", "trian", "'trian'")]
    public async Task A_role_that_fails_is_named(string maxNorm, string step, string fault)
    {
        var options = new FlameEdgeJobOptions
        {
            Overrides =
            {
                ["topology.roles.trainer.program"] = "cautious",
                ["topology.roles.trainer.settings"] = $"{{ maxNorm: {maxNorm} }}",
            },
        };
        options.Roles.Add("cautious", context => new Cautious(context, step));

        var error = await Assert.ThrowsAsync<UserCodeException>(() => FlameEdgeJob.RunAsync(Presses.Folder, options));

        Assert.Equal(("role", "cautious"), (error.Kind, error.Name));
        Assert.Contains(fault, error.Message, StringComparison.Ordinal);
        Assert.NotNull(error.InnerException);
    }

    [Fact]
    public async Task A_selector_that_fails_is_named()
    {
        var options = new FlameEdgeJobOptions { Overrides = { ["topology.channels.param.selector"] = "none" } }.AddSelector(
            "none",
            (_, _) => new Nobody()
        );

        var error = await Assert.ThrowsAsync<UserCodeException>(() => FlameEdgeJob.RunAsync(Presses.Folder, options));

        Assert.Equal(("selector", "none"), (error.Kind, error.Name));
        Assert.IsType<NotSupportedException>(error.InnerException);
    }

    [Fact]
    public async Task An_engine_that_fails_is_named()
    {
        var options = new FlameEdgeJobOptions
        {
            Engines = { new SoftmaxEngine { OnTrain = static (_, _) => throw new InvalidOperationException("no graphics card") } },
        };

        var error = await Assert.ThrowsAsync<UserCodeException>(() => FlameEdgeJob.RunAsync(Presses.Folder, options));

        Assert.Equal(("engine", "test"), (error.Kind, error.Name));
        Assert.Contains("no graphics card", error.Message, StringComparison.Ordinal);
    }

    private sealed class Cautious(RoleContext context, string step) : SynchronousTrainer(context)
    {
        private readonly double _maxNorm = double.Parse(context.Role.Settings["maxNorm"], CultureInfo.InvariantCulture);

        public override Step Compose() => ((Chain)base.Compose()).InsertAfter(step, new Tasklet("clip", _ => Task.FromResult(_maxNorm)));
    }

    private sealed class Nobody : ISelector
    {
        public IReadOnlyList<Candidate> Select(int round, IReadOnlyList<Candidate> candidates) => throw new NotSupportedException();
    }
}
