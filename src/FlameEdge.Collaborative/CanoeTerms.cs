using FlameEdge.Collaborative.Directory;
using FlameEdge.Collaborative.Significance;
using FlameEdge.Topology;

namespace FlameEdge.Collaborative;

/// <summary>Turns a job's <c>canoe</c> section into settings. The job's own values override those of the preset.</summary>
internal static class CanoeTerms
{
    // A live site replays only recent rows of a class, because its data change with the seasons.
    private const int LiveReplayAmong = 40;

    /// <summary>Returns the settings with which a site learns, asks and helps.</summary>
    public static CanoeSettings SettingsOf(CanoeSpec spec)
    {
        var basis = Preset(spec.Preset);
        if (spec.IsLive)
        {
            // A class may occur in only one batch, from a person's answer. If new classes were frozen, it would never be learned.
            basis = basis with { IsLive = true, ReplayAmong = LiveReplayAmong, FreezeBatches = 0 };
        }

        return basis with
        {
            LearningRate = (float)Number(spec, "learningRate", basis.LearningRate),
            AloneRate = (float)Number(spec, "aloneRate", basis.AloneRate),
            AloneBatches = (int)Number(spec, "aloneBatches", basis.AloneBatches),
            SpecialistRate = (float)Number(spec, "specialistRate", basis.SpecialistRate),
            ReplayPerClass = (int)Number(spec, "replayPerClass", basis.ReplayPerClass),
            ReplayedRows = (int)Number(spec, "replayedRows", basis.ReplayedRows),
            HandOverExamples = (int)Number(spec, "handOver", basis.HandOverExamples),
            HardeningSteps = (int)Number(spec, "hardeningSteps", basis.HardeningSteps),
            AveragingFactor = (int)Number(spec, "averaging", basis.AveragingFactor),
            KeepsTwin = Number(spec, "keepsTwin", basis.KeepsTwin ? 1 : 0) != 0,
            AsksForDipped = Number(spec, "asksForDipped", basis.AsksForDipped ? 1 : 0) != 0,
            AsksToRefresh = Number(spec, "asksToRefresh", basis.AsksToRefresh ? 1 : 0) != 0,
            BorrowAtRise = Number(spec, "borrowAtRise", basis.BorrowAtRise),
            FreezeBatches = (int)Number(spec, "freezeBatches", basis.FreezeBatches),
            RequestTimeoutBatches = (int)Number(spec, "timeoutBatches", basis.RequestTimeoutBatches),
            ColdSpecialists = (int)Number(spec, "coldSpecialists", basis.ColdSpecialists),
            Collaborates = Number(spec, "collaborates", basis.Collaborates ? 1 : 0) != 0,
            Extraction = basis.Extraction with
            {
                Units = spec.Units ?? basis.Extraction.Units,
                BudgetBytes = (int)Number(spec, "budgetBytes", basis.Extraction.BudgetBytes),
                Share = Number(spec, "share", basis.Extraction.Share),
                Examples = (int)Number(spec, "examples", basis.Extraction.Examples),
                RepairEpochs = (int)Number(spec, "repairEpochs", basis.Extraction.RepairEpochs),
                AlignedDeltas = (int)Number(spec, "alignedDeltas", basis.Extraction.AlignedDeltas),
                ScatteredWeights = (int)Number(spec, "scatteredWeights", basis.Extraction.ScatteredWeights),
                RefreshedValues = (int)Number(spec, "refreshedValues", basis.Extraction.RefreshedValues),
                Significance = Criterion(spec.Significance),
            },
        };
    }

    /// <summary>The settings for a network that helps with patches. It takes no refreshes or whole models.</summary>
    /// <remarks>A deep network learns more slowly than an <c>mlp</c>, so it relies on its help for longer.</remarks>
    internal static CanoeSettings SettingsForPatches(CanoeSpec spec) =>
        SettingsOf(spec) with
        {
            LearningRate = (float)Number(spec, "learningRate", 0.005),
            AloneRate = (float)Number(spec, "aloneRate", 0.02),
            HandOverExamples = (int)Number(spec, "handOver", 400),
            AveragingFactor = 1,
            AsksToRefresh = false,
            BorrowAtRise = 0,
        };

    /// <summary>True if the sites extract and use relative specialists.</summary>
    internal static bool IsRelative(CanoeSpec spec) => spec.IsLive && Number(spec, "relative", 1) != 0;

    /// <summary>True if the sites ask for the classes that they have not met, after their last batch.</summary>
    /// <remarks>A stored stream repeats a measured case, so it gets no further help.</remarks>
    internal static bool BorrowsAhead(CanoeSpec spec) =>
        spec is { Stream: null, Value: null } && SettingsOf(spec).Collaborates && Number(spec, "borrowsAhead", 1) != 0;

    /// <summary>Returns the directory's rules for which site may help which.</summary>
    public static DirectorySettings DirectoryOf(CanoeSpec spec)
    {
        var basis = new DirectorySettings();
        return basis with
        {
            LeastCount = Number(spec, "leastCount", basis.LeastCount),
            LeastRecall = Number(spec, "leastRecall", basis.LeastRecall),
            OldestRecord = spec.OldestRecord,
            Denied = spec.Denied,
        };
    }

    private static ISignificance Criterion(string name) =>
        name switch
        {
            "fisher" => new FisherSignificance(),
            "activation" => new ActivationSignificance(),
            "magnitude" => new MagnitudeSignificance(),
            _ => new TaylorSignificance(),
        };

    private static double Number(CanoeSpec spec, string key, double otherwise) => spec.Numbers.GetValueOrDefault(key, otherwise);

    private static CanoeSettings Preset(string name) =>
        name switch
        {
            "images" => CanoeSettings.ForImages,
            "sensors" => CanoeSettings.ForSensors,
            "few-inputs" => CanoeSettings.ForFewInputs,
            "broad-drift" => CanoeSettings.ForBroadDrift,
            _ => new CanoeSettings(),
        };
}
