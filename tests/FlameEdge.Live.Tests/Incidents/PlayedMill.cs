using FlameEdge.Live;
using FlameEdge.Live.Classifying;
using FlameEdge.Models;
using FlameEdge.Tests.Live.Alarms;

namespace FlameEdge.Tests.Live.Incidents;

/// <summary>A mill that works and idles. A worn bearing shows only at work; a blocked cooler shows in its slow oil.</summary>
internal sealed class PlayedMill
{
    public const string VibrationLimit = "'limits':[{'field':'vib','above':3}]";
    public const string OilLimit = "'limits':[{'field':'oil','above':80}]";
    public const string NoChecks = "'alarm':{'checks':[]}";

    private const double Air = 20;
    private static readonly TimeSpan s_oilTime = 30 * PlayedPlant.Minute;

    private readonly PortableRandom _random;
    private readonly bool _hasState;
    private double _oil = Air;

    /// <param name="monitor">Keys of the monitor.</param>
    /// <param name="fields">Some of load, vib and oil. A model reads the first one.</param>
    public PlayedMill(string monitor = "", string fields = "'vib','load'", bool hasModel = false, bool hasState = false, ulong seed = 1)
    {
        _random = new(seed);
        _hasState = hasState;
        Agent = PlayedPlant.Of(
            $"{PlayedPlant.Measuring(fields)},'classes':['ok','bearing','belt']{(hasState ? ",'states':['status']" : string.Empty)}",
            $"'silentAfter':'5d',{monitor}",
            hasModel ? static () => new BearingModel() : null
        );
    }

    public PlayedAgent Agent { get; }

    /// <summary>The time between two messages.</summary>
    public TimeSpan Step { get; set; } = 4 * PlayedPlant.Minute;

    public bool IsWorn { get; set; }

    public bool IsBlocked { get; set; }

    /// <summary>Called after each step.</summary>
    public Action Stepped { get; set; } = static () => { };

    public LiveState State => Agent.Shown("a")!;

    public LiveIncident Incident => State.Incident!;

    public Task WorkAsync(double minutes, double load = 65) => PlayAsync(minutes, load);

    public Task IdleAsync(double minutes) => PlayAsync(minutes, 4);

    /// <summary>Sends nothing.</summary>
    public Task StandAsync(double minutes)
    {
        _oil = Air + ((_oil - Air) * Math.Exp(-minutes / s_oilTime.TotalMinutes));
        return Agent.PlayAsync(minutes * PlayedPlant.Minute, minutes * PlayedPlant.Minute / 4);
    }

    /// <summary>Plays whole cycles for at least 26 hours, after which the checks have their limits.</summary>
    public async Task LearnAsync(double work = 32, double idle = 8)
    {
        while (Agent.Time.Elapsed < 26 * PlayedPlant.Hour)
        {
            await WorkAsync(work);
            await IdleAsync(idle);
        }
    }

    private async Task PlayAsync(double minutes, double load)
    {
        var isWorking = load > 10;
        for (var passed = TimeSpan.Zero; passed < minutes * PlayedPlant.Minute; passed += Step)
        {
            var goal =
                !isWorking ? Air
                : IsBlocked ? 100
                : 60;
            _oil = goal + ((_oil - goal) * Math.Exp(-(Step / s_oilTime)));
            var vibration = (load > 60 && IsWorn ? 4 : 0.25 + (load / 42)) * _random.Uniform(0.95f, 1.05f);
            var status = _hasState ? $",'status':'{(isWorking ? "RUN" : "IDLE")}'" : string.Empty;

            // An agent raises its alarm between two slow messages.
            var between = IsWorn && Step > PlayedPlant.Minute ? PlayedPlant.Minute : TimeSpan.Zero;
            await Agent.PlayAsync(between, between);
            await Agent.PlayAsync(Step - between, Step - between, () =>
                Agent.Say($"'vib':{vibration},'load':{load + _random.NextDouble()},'oil':{_oil}{status}")
            );
            Stepped();
        }
    }

    public sealed class BearingModel : IWindowClassifier
    {
        public IReadOnlyList<string> Classes => ["ok", "bearing", "belt"];

        /// <summary>The class of a high vibration.</summary>
        public string Fault { get; init; } = "bearing";

        public (string Class, double Confidence)? Classify(ReadOnlySpan<float> window) => (window[0] > 3 ? Fault : "ok", 0.99);

        public void Dispose() { }
    }
}
