using FlameEdge.Diagnostics;
using FlameEdge.Models.Loops;
using FlameEdge.Topology;
using FlameEdge.Waiting;

namespace FlameEdge.Trainers;

/// <summary>A loop in a child process. A child that fails is started again, and its request is repeated once.</summary>
/// <remarks>A caller that cancels returns at once. The child finishes that request before it gets the next one.</remarks>
internal sealed class ChildLoop(IReadOnlyList<string> command, LoopSite site) : ILoop
{
    private static readonly TimeSpan s_longestStart = TimeSpan.FromHours(1);

    // No timer can wait longer.
    private static readonly TimeSpan s_longestAnswer = TimeSpan.FromDays(49);
    private static readonly TimeSpan s_timeToFinish = TimeSpan.FromSeconds(5);

    private readonly AsyncLock _turn = new();
    private readonly CancellationTokenSource _ending = new();

    // The requests that have failed since their last answer. A loop that hangs in each round may still score in between.
    private readonly HashSet<string> _failed = new(StringComparer.Ordinal);
    private ChildProcess? _child;
    private LoopOffer? _offer;
    private OwnModel? _model;
    private UserCodeException? _fault;
    private bool _isFinished;

    public LoopOffer Offer => _offer ?? throw new InvalidOperationException("The loop has not started.");

    private OwnModel Model => _model ?? throw new InvalidOperationException("The loop has no model.");

    public Task StartAsync(CancellationToken cancellationToken) =>
        AskAsync("start", static (_, _) => Task.CompletedTask, cancellationToken);

    public Task SaveAsync(Stream target, CancellationToken cancellationToken) =>
        AskAsync("save", (pipe, token) => pipe.SaveAsync(target, token), cancellationToken);

    public async Task LoadAsync(OwnModel model, CancellationToken cancellationToken)
    {
        // A large base takes long to read, which is not the child's time.
        _ = await OwnThread.RunAsync(() => model.Base.Hashes, cancellationToken);
        await AskAsync("load", (pipe, token) => LoadIntoAsync(pipe, model, token), cancellationToken);
        _model = model;
    }

    public LoopReport Train(TrainerRound round, ReadOnlyMemory<float> values, Memory<float> change)
    {
        var request = new ChildRequest("train")
        {
            Number = round.Number,
            Seed = round.Seed,
            LearningRate = round.LearningRate,
            Epochs = round.Epochs,
            BatchSize = round.BatchSize,
            Proximal = round.Proximal,
        };
        return Ask(request, values, change, round.Cancellation);
    }

    public IReadOnlyDictionary<string, double> Evaluate(ReadOnlyMemory<float> values, CancellationToken cancellationToken) =>
        Ask(new("evaluate"), values, default, cancellationToken).Numbers;

    public async Task FinishAsync(ReadOnlyMemory<float> result, CancellationToken cancellationToken)
    {
        var limit = site.Rounds.Deadline > s_timeToFinish ? Shorter(site.Rounds.Deadline, s_longestAnswer) : s_timeToFinish;
        var ending = Deadline.TryAsync(limit, site.Time, token => EndWithAsync(result, token), cancellationToken);
        await Signal.AnyAsync(s_timeToFinish, site.Time, cancellationToken, ending);
        if (!ending.IsCompleted && !cancellationToken.IsCancellationRequested && limit > s_timeToFinish)
        {
            site.Say($"the job has completed, and waits up to {Durations.Text(limit)} for the trainer '{site.Trainer}' to end");
        }

        if (!await ending)
        {
            site.Say(
                $"warning: the trainer '{site.Trainer}' is killed{(_isFinished ? "" : " without the job's result")}, "
                    + $"because it has not ended {Durations.Text(limit)} after the job; let it end sooner, or raise rounds.deadline"
            );
        }

        await KillAsync();
    }

    public async ValueTask DisposeAsync()
    {
        if (!_isFinished && _child is not null && _model is not null)
        {
            site.LogEarlyEnd();
        }

        if (!await Deadline.TryAsync(s_timeToFinish, site.Time, EndAsync, CancellationToken.None))
        {
            site.Log($"the trainer '{site.Trainer}' is killed, because it has not ended {s_timeToFinish.TotalSeconds} s after its worker");
        }

        await KillAsync();
        _ending.Dispose();
    }

    private static TimeSpan Shorter(TimeSpan one, TimeSpan other) => one < other ? one : other;

    // The caller's thread counts against the limit of computing threads while the child works.
    private LoopReport Ask(ChildRequest request, ReadOnlyMemory<float> values, Memory<float> change, CancellationToken cancellationToken) =>
        AskAsync(request.Do, (pipe, token) => pipe.AskAsync(request, Model.Layout, values, change, token), cancellationToken)
            .GetAwaiter()
            .GetResult();

    private Task<bool> AskAsync(string request, Func<ChildPipe, CancellationToken, Task> exchange, CancellationToken cancellationToken) =>
        AskAsync(
            request,
            async (pipe, token) =>
            {
                await exchange(pipe, token);
                return true;
            },
            cancellationToken
        );

    private Task<T> AskAsync<T>(
        string request,
        Func<ChildPipe, CancellationToken, Task<T>> exchange,
        CancellationToken cancellationToken
    ) => Task.Run(() => ServeAsync(request, exchange, cancellationToken), cancellationToken).WaitAsync(cancellationToken);

    private async Task<T> ServeAsync<T>(string request, Func<ChildPipe, CancellationToken, Task<T>> exchange, CancellationToken caller)
    {
        using var turn = await _turn.EnterAsync(caller);
        while (_fault is null)
        {
            caller.ThrowIfCancellationRequested();
            try
            {
                var child = _child ?? await BeginAsync();
                var answer = await WatchAsync(child, token => exchange(child.Pipe, token));
                _failed.Remove(request);
                return answer;
            }
            catch (ChildFailedException failure)
            {
                await NoteAsync(request, failure);
            }
            catch
            {
                // A part of a message may be left in the pipe.
                await StopAsync();
                throw;
            }
        }

        throw _fault;
    }

    private async Task<ChildProcess> BeginAsync()
    {
        var child = _child = ChildProcess.Start(command, site);
        var offer = await child.ConnectAsync(Shorter(site.Rounds.Patience, s_longestStart), _ending.Token);

        // The aggregator knows the first number of rows, so that one stays.
        _offer ??= offer;
        if (_model is { } model)
        {
            WeightFiles.RequireFit(model.File.Header, offer.Tensors, $"the restarted trainer '{site.Trainer}' of {site.Worker}");
            await WatchAsync(child, async token =>
            {
                await LoadIntoAsync(child.Pipe, model, token);
                return true;
            });
        }

        return child;
    }

    private async Task LoadIntoAsync(ChildPipe pipe, OwnModel model, CancellationToken cancellationToken) =>
        model.Base.Require(await pipe.LoadAsync(model, cancellationToken), site);

    // A heartbeat would not help, because a loop in a deadlock would still send it.
    private Task<T> WatchAsync<T>(ChildProcess child, Func<CancellationToken, Task<T>> exchange)
    {
        var limit = Shorter(2 * site.Rounds.Deadline, s_longestAnswer);
        var lateness = $"has not answered within {Durations.Text(limit)}, which is twice rounds.deadline";
        return child.WatchAsync(exchange, limit, lateness, _ending.Token);
    }

    // A first start that was too slow would be too slow again.
    private async Task NoteAsync(string request, ChildFailedException failure)
    {
        var child = _child;
        await StopAsync();
        if (!_failed.Add(request) || (failure.IsLate && _offer is null))
        {
            var lines = child?.LastLines is { } last ? $"its last lines were {last}" : null;
            _fault = site.Failed(failure.Message, failure.Detail ?? lines);
            return;
        }

        site.Say($"warning: the trainer '{site.Trainer}' {failure.Message}; it is started again");
    }

    // Each version of the module knows "load", so a script with an older copy gets the result too.
    private async Task EndWithAsync(ReadOnlyMemory<float> result, CancellationToken cancellationToken)
    {
        if (!result.IsEmpty)
        {
            await AskAsync("load", (pipe, token) => pipe.AskAsync(new("load"), Model.Layout, result, default, token), cancellationToken);
        }

        _isFinished = true;
        await EndAsync(cancellationToken);
    }

    private async Task KillAsync()
    {
        await _ending.CancelAsync();
        using var turn = await _turn.EnterAsync(CancellationToken.None);
        await StopAsync();
    }

    private async Task EndAsync(CancellationToken cancellationToken)
    {
        using var turn = await _turn.EnterAsync(cancellationToken);
        await (_child?.EndAsync(cancellationToken) ?? Task.CompletedTask);
    }

    private async Task StopAsync()
    {
        var child = _child;
        _child = null;
        await (child?.DisposeAsync() ?? ValueTask.CompletedTask);
    }
}
