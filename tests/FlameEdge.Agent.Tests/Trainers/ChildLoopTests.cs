using FlameEdge.Diagnostics;
using FlameEdge.Models.Loops;
using FlameEdge.Parameters.Tensors;
using FlameEdge.Testing;
using FlameEdge.Trainers;

namespace FlameEdge.Agent.Tests.Trainers;

/// <summary>Real Python scripts that misbehave. The clock advances only after a test has seen what it waits for.</summary>
[Trait("group", "all")]
public sealed class ChildLoopTests : IDisposable
{
    // The script starts a process, as a loader does, and logs both ids. Each round adds its number to the weights.
    private const string Head = """
        import os, signal, socket, sys, time
        pipe = os.environ["FLAMEEDGE_PIPE"]
        import flameedge, numpy
        def once(name): return not os.path.exists(name) and open(name, "w")
        worker = os.fork()
        if worker == 0: time.sleep(600); os._exit(0)
        print("ids", os.getpid(), worker)
        w = {"w": numpy.zeros(2, "f4"), "frozen": numpy.zeros(1, "f4")}
        """;

    private readonly TemporaryFolder _folder = new();
    private readonly PlayedSite _played = new();
    private readonly OwnModel _model;

    public ChildLoopTests()
    {
        new ArrayWeights(new Dictionary<string, float[]> { ["w"] = [0, 0], ["frozen"] = [100] }).Save(_folder["first"]);
        _model = OwnModel.Open(
            new()
            {
                Kind = "own",
                Path = _folder["first"],
                Freeze = ["frozen"],
            }
        );
    }

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public void Dispose()
    {
        _model.Dispose();
        _folder.Dispose();
    }

    [Fact]
    public async Task A_child_that_dies_gets_the_file_and_its_request_again()
    {
        await using (var loop = await StartAsync(Rounds("if once('died'): os.kill(os.getpid(), signal.SIGKILL)")))
        {
            Assert.Equal(107, await TrainAsync(loop, 7, Token));
        }

        Assert.Contains("exit code 137", Assert.Single(_played.Said), StringComparison.Ordinal);
        Assert.Contains("the script has finished", _played.Logged);
        await NoProcessIsLeftAsync(count: 4);
    }

    [Theory]
    [InlineData(0, "pass", null, false)]
    [InlineData(0, "w['frozen'] += 1", "frozen", false)]
    [InlineData(1, "pass", null, true)]
    public async Task A_child_must_have_the_frozen_base_and_reports_a_change_of_it(byte first, string step, string? changed, bool isRefused)
    {
        var header = TensorHeader.Of(
            [new("frozen", TensorType.Float32, [1]), new("w", TensorType.Float32, [2])],
            new Dictionary<string, string> { [TensorHeader.FrozenKey] = """["frozen"]""" }
        );
        await File.WriteAllBytesAsync(_folder["based"], [.. header.ToBytes(), first, .. new byte[11]], Token);
        using var model = OwnModel.Open(new() { Kind = "own", Path = _folder["based"] });
        await using var loop = Loop(Rounds(step));
        await loop.StartAsync(Token);

        var refusal = await Record.ExceptionAsync(() => loop.LoadAsync(model, Token));
        var report = refusal is null
            ? await Task.Run(() => loop.Train(new() { Number = 1, Cancellation = Token }, new float[2], new float[2]), Token)
            : null;

        Assert.Equal((isRefused, changed), (refusal is ModelMismatchException, report?.ChangedFrozen));
    }

    [Fact]
    public async Task A_second_failure_has_the_exit_code_for_others_and_the_last_lines_for_the_gateway()
    {
        await using var loop = await StartAsync(Rounds("raise ValueError('row ' + 'secret')"));

        var error = await Assert.ThrowsAsync<UserCodeException>(() => TrainAsync(loop, 1, Token));

        Assert.Equal("trainer_0: the trainer 'mine' has ended with exit code 1", error.Message);
        Assert.EndsWith("ValueError: row secret", error.Detail, StringComparison.Ordinal);
        Assert.DoesNotContain(_played.Said, static line => line.Contains("secret", StringComparison.Ordinal));
        await NoProcessIsLeftAsync(count: 4);
    }

    [Fact]
    public async Task A_superseded_round_returns_at_once_and_its_answer_is_dropped()
    {
        await using var loop = await StartAsync(Rounds("print('busy')", "while not os.path.exists('go'): time.sleep(0.01)"));

        await AbandonAsync(loop, 1, busyLines: 1);
        await File.WriteAllTextAsync(_folder["go"], "", Token);

        Assert.Equal(102, await TrainAsync(loop, 2, Token));
        Assert.Empty(_played.Said);
    }

    [Fact]
    public async Task A_child_that_hangs_is_replaced_after_twice_the_deadline_and_fails_if_it_hangs_again()
    {
        await using var loop = await StartAsync(Rounds("print('busy')", "time.sleep(600)"));

        for (var round = 1; round <= 2; round++)
        {
            await AbandonAsync(loop, round, busyLines: round);
            await ExpireAsync(2 * PlayedSite.Deadline);
        }

        var error = await Assert.ThrowsAsync<UserCodeException>(() => TrainAsync(loop, 3, Token));
        Assert.Contains("has not answered within 22s", error.Message, StringComparison.Ordinal);
        await NoProcessIsLeftAsync(count: 4);
    }

    [Fact]
    public async Task A_child_that_prints_without_end_and_never_connects_gives_one_error()
    {
        await using var loop = Loop("while True: print('noise')");
        var start = loop.StartAsync(Token);
        await Eventually.HoldsAsync(() => _played.Logged.Count >= ChildOutput.Burst);

        await ExpireAsync(PlayedSite.Patience);

        var error = await Assert.ThrowsAsync<UserCodeException>(() => start);
        Assert.Contains("has not called flameedge.rounds within", error.Message, StringComparison.Ordinal);
        Assert.InRange(_played.Logged.Count, ChildOutput.Burst, 2 * ChildOutput.Burst);
        await NoProcessIsLeftAsync(count: 2);
    }

    [Theory]
    [InlineData(
        "link = socket.socket(socket.AF_UNIX); link.connect(pipe); link.sendall(b'nonsense' * 9); time.sleep(600)",
        "length of a header"
    )]
    [InlineData("flameedge._PROTOCOL = 2; next(flameedge.rounds(w, 1))", "of another release")]
    public async Task A_child_that_sends_nonsense_gives_one_error(string script, string detail)
    {
        await using var loop = Loop(script);

        var error = await Assert.ThrowsAsync<UserCodeException>(() => loop.StartAsync(Token));

        Assert.Contains(detail, error.Detail, StringComparison.Ordinal);
        await NoProcessIsLeftAsync(count: 4);
    }

    [Fact]
    public async Task An_answer_with_other_tensors_is_refused()
    {
        await using var loop = await StartAsync(
            $"flameedge._subtract_from = lambda model, values: values.update(w=numpy.zeros(3, 'f4'))\n{Rounds()}"
        );

        var error = await Assert.ThrowsAsync<UserCodeException>(() => TrainAsync(loop, 1, Token));

        Assert.Equal("its tensors are not those of the request", error.Detail);
    }

    [Fact]
    public async Task A_script_that_does_not_finish_is_killed_after_five_seconds_also_behind_a_shell()
    {
        var loop = await StartAsync($"{Rounds()}\ntime.sleep(600)", "sh", "-c", "\"$@\"; exit", "sh");
        var ending = loop.DisposeAsync().AsTask();
        await Eventually.HoldsAsync(() => _played.Logged.Contains("the script has finished"));

        await ExpireAsync(TimeSpan.FromSeconds(5));

        await ending;
        await NoProcessIsLeftAsync(count: 2);
    }

    [Fact]
    public async Task After_a_completed_job_a_script_has_the_result_and_is_killed_only_at_the_deadline()
    {
        await using var loop = await StartAsync($"{Rounds()}\nprint('holds', w['w'][1]); time.sleep(600)");
        var ending = loop.FinishAsync(new float[] { 3, 4 }, Token);
        await Eventually.HoldsAsync(() => _played.Logged.Contains("holds 4.0"));

        await ExpireAsync(TimeSpan.FromSeconds(5));
        await Eventually.HoldsAsync(() => !_played.Said.IsEmpty);
        Assert.Contains("waits up to 11s", Assert.Single(_played.Said), StringComparison.Ordinal);
        _played.Clock.Advance(PlayedSite.Deadline);

        await ending;
        Assert.Contains("is killed, because it has not ended 11s after the job", _played.Said.Last(), StringComparison.Ordinal);
        await NoProcessIsLeftAsync(count: 2);
    }

    [Fact]
    public async Task A_client_in_the_form_of_Flower_gets_the_result_without_naming_its_network()
    {
        new ArrayWeights(new Dictionary<string, float[]> { ["0000"] = [0] }).Save(_folder["numbered"]);
        using var model = OwnModel.Open(new() { Kind = "own", Path = _folder["numbered"] });
        await using var loop = Loop(
            """
            class Client:
                def get_parameters(self, config): return [w['frozen']]
                def evaluate(self, parameters, config): print('holds', parameters[0][0]); return 0, 1, {}
            flameedge.flower(Client(), 1)
            """
        );
        await loop.LoadAsync(model, Token);

        await loop.FinishAsync(new float[] { 4 }, Token);

        Assert.Contains("holds 4.0", _played.Logged);
        Assert.Empty(_played.Said);
    }

    [Fact]
    public async Task A_program_that_does_not_exist_is_named_only_on_the_gateway()
    {
        await using var loop = new ChildLoop([_folder["no-python"]], _played.Site);

        var error = await Assert.ThrowsAsync<UserCodeException>(() => loop.StartAsync(Token));

        Assert.Equal("trainer_0: the trainer 'mine' cannot be started; correct its command", error.Message);
        Assert.Contains("no-python", error.Detail, StringComparison.Ordinal);
    }

    private static string Rounds(params string[] first) =>
        string.Join("\n    ", ["for round in flameedge.rounds(w, rows=5):", .. first, "w['w'] += round.number + w['frozen'][0]"])
        + "\nprint('the script has finished')";

    private static Task<float> TrainAsync(ChildLoop loop, int round, CancellationToken cancellationToken) =>
        Task.Factory.StartNew(
            () =>
            {
                var change = new float[2];
                loop.Train(new() { Number = round, Cancellation = cancellationToken }, new float[] { 1, 2 }, change);
                return change[1];
            },
            Token,
            TaskCreationOptions.LongRunning,
            TaskScheduler.Default
        );

    private static bool IsRunning(string id)
    {
        try
        {
            return !File.ReadAllText($"/proc/{id}/stat").Contains(") Z ", StringComparison.Ordinal);
        }
        catch (IOException)
        {
            return false;
        }
    }

    private ChildLoop Loop(string script, params string[] before) =>
        new([.. before, SystemPython.Path, "-c", $"{Head}\n{script}"], _played.Site with { Folder = _folder.Path });

    private async Task<ChildLoop> StartAsync(string script, params string[] before)
    {
        var loop = Loop(script, before);
        await loop.StartAsync(Token);
        await loop.LoadAsync(_model, Token);
        return loop;
    }

    private async Task AbandonAsync(ChildLoop loop, int round, int busyLines)
    {
        using var superseded = new CancellationTokenSource();
        var training = TrainAsync(loop, round, superseded.Token);
        await Eventually.HoldsAsync(() => _played.Logged.Count(static line => line == "busy") == busyLines);
        await superseded.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => training);
    }

    private async Task ExpireAsync(TimeSpan limit)
    {
        await Eventually.HoldsAsync(() => _played.Clock.HasTimerOf(limit));
        _played.Clock.Advance(limit);
    }

    private Task NoProcessIsLeftAsync(int count)
    {
        string[] ids =
        [
            .. _played
                .Logged.Where(static line => line.StartsWith("ids ", StringComparison.Ordinal))
                .SelectMany(static line => line.Split(' ')[1..]),
        ];
        Assert.Equal(count, ids.Length);
        return Eventually.HoldsAsync(() => !ids.Any(IsRunning));
    }
}
