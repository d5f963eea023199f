using System.Security.Cryptography;
using System.Text;
using FlameEdge.Topology;

namespace FlameEdge.Hosting;

/// <summary>Identifies what must stay the same when a run is resumed: workers, data, model, training and seed.</summary>
internal static class JobFingerprint
{
    /// <summary>SHA-256 over workers, groups, datasets, model, training and seed; rounds, deadlines and paths may change.</summary>
    public static string Of(JobPlan plan)
    {
        var job = plan.Job;
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        Action<string> add = line => hash.AppendData(Encoding.UTF8.GetBytes(line + "\n"));
        AddFeatures(job, add);
        AddModelAndData(job, add);
        AddWorkers(plan, add);
        AddGraph(job, add);
        return Convert.ToHexStringLower(hash.GetHashAndReset());
    }

    private static void AddFeatures(JobSpec job, Action<string> add)
    {
        add($"{job.Name}|{job.Seed}|{job.Optimizer}|{job.Evaluation}|{job.Rounds.LargestValue}");
        if (job.Robust is { } robust)
        {
            add($"robust={robust}");
        }

        if (job.Privacy is { } privacy)
        {
            // The budget may be raised, because the amount already spent is stored.
            add($"privacy={privacy with { Epsilon = null }}");
        }

        if (job.SecureAggregation is { } secure)
        {
            add($"secureAggregation={secure}");
        }

        if (job.Personal is { } personal)
        {
            add($"personal={personal}");
        }

        if (job.Sampler is { } sampler)
        {
            add($"sampler={sampler}");
        }
    }

    private static void AddModelAndData(JobSpec job, Action<string> add)
    {
        add(
            $"{job.Model?.Kind}|{job.Model?.Activation}|{string.Join(',', job.Model?.Hidden ?? [])}|{Path.GetFileName(job.Model?.Path)}|"
                + $"{job.Model?.Module}|{string.Join(',', job.Model?.Freeze ?? [])}|{job.Model?.TrainLast}"
        );
        if (job.Model is { TrainingMode: true })
        {
            add("trainingMode");
        }

        AddKindOfModel(job, add);
        foreach (
            var dataset in job
                .Datasets.Values.Where(dataset => dataset.HoldOut > 0)
                .OrderBy(dataset => dataset.Id.Value, StringComparer.Ordinal)
        )
        {
            add($"{dataset.Id}|holdOut={dataset.HoldOut:R}");
        }

        foreach (var (id, dataset) in job.Datasets.OrderBy(pair => pair.Key.Value, StringComparer.Ordinal))
        {
            if (dataset.Source is { } source && (source.Ignore.Count > 0 || source.Window is not null))
            {
                add($"{id}|ignore={string.Join(',', source.Ignore.Order(StringComparer.Ordinal))}|window={source.Window?.Key}");
            }
        }

        AddPictures(job, add);
        if (job.Training.Predicts is PredictionKind.Input or PredictionKind.Classes)
        {
            add(job.Training.PredictKey);
        }

        if (job.Training.PredictsNumbers)
        {
            foreach (
                var (id, source) in job
                    .Datasets.OrderBy(pair => pair.Key.Value, StringComparer.Ordinal)
                    .Select(pair => (pair.Key, pair.Value.Source))
            )
            {
                var labels = source?.Numbers.Select(label => $"{label.Column} {label.Unit} {label.Mean:R} {label.Deviation:R}") ?? [];
                add($"{id}|numbers={string.Join(',', labels)}|{source?.Ahead}|{string.Join(',', source?.Lags ?? [])}");
                if (source?.Hold is { } hold)
                {
                    add($"{id}|hold={hold}");
                }

                if (source is { Calendar.Count: > 0 })
                {
                    add($"{id}|calendar={string.Join(',', source.Calendar)}");
                }

                if (source is { LearnsChange: true })
                {
                    add($"{id}|change|history={source.HasHistory}");
                }
            }
        }
    }

    private static void AddKindOfModel(JobSpec job, Action<string> add)
    {
        if (job.Model is { NewLastLayer: true })
        {
            add("newLastLayer");
        }

        if (job.Model?.LastLayer is { } lastLayer)
        {
            add($"lastLayer={lastLayer}");
        }

        if (job.Method.Fingerprint is { } method)
        {
            add(method);
        }
    }

    private static void AddPictures(JobSpec job, Action<string> add)
    {
        foreach (
            var (id, dataset) in job
                .Datasets.Where(static pair => pair.Value.Source is { Format: SampleFormats.Pictures })
                .OrderBy(pair => pair.Key.Value, StringComparer.Ordinal)
        )
        {
            if (dataset.Source is { Size: [_, ..] size })
            {
                add($"{id}|size={string.Join('x', size)}");
            }

            if (dataset.Source is { IsTexture: true } or { Bits: not null })
            {
                add($"{id}|texture={dataset.Source.IsTexture}|bits={dataset.Source.Bits}");
            }
        }
    }

    private static void AddWorkers(JobPlan plan, Action<string> add)
    {
        foreach (var worker in plan.Workers)
        {
            add($"{worker.Id}|{worker.Dataset}|{worker.RunsOn}");
            foreach (var (channel, group) in worker.Groups.OrderBy(pair => pair.Key.Value, StringComparer.Ordinal))
            {
                add($"{channel}={group}");
            }
        }
    }

    private static void AddGraph(JobSpec job, Action<string> add)
    {
        // Default codecs are left out, so that a run from a version without a choice of codecs can still be resumed.
        foreach (
            var channel in job.Graph.Channels.Where(channel => channel.UpCodec != CodecSpec.Plain || channel.DownCodec != CodecSpec.Plain)
        )
        {
            add($"{channel.Name}|{channel.UpCodec}|{channel.DownCodec}");
        }

        foreach (var channel in job.Graph.Channels.Where(channel => channel.Selector.Kind != SelectorSpec.All))
        {
            add($"{channel.Name}|selector={channel.Selector}");
        }

        foreach (var role in job.Graph.Roles)
        {
            var training = job.TrainingOf(role.Name);
            add(
                $"{role.Name}|{role.Program}|{training.Epochs}|{training.Steps}|{training.BatchSize}|{training.Loss}|"
                    + $"{training.HuberDelta}"
            );
            add(
                $"{training.Optimizer}|{training.LearningRate}|{training.Momentum}|{training.Nesterov}|{training.WeightDecay}|"
                    + $"{training.Beta1}|{training.Beta2}|{training.Epsilon}|{training.ClipNorm}|{training.Proximal}"
            );
            if (training.OwnLoss is { } loss)
            {
                add($"ownLoss={loss}");
            }

            if (training.LearningRateDecay is { } decay)
            {
                add($"learningRateDecay={decay}");
            }

            foreach (
                var (name, value) in role
                    .Settings.Where(setting => !JobKeys.Training.Contains(setting.Key))
                    .OrderBy(setting => setting.Key, StringComparer.Ordinal)
            )
            {
                add($"{name}={value}");
            }
        }

        if (
            job.Canoe
            is { Preset: not "common" }
                or { Numbers.Count: > 0 }
                or { Stream: not null }
                or { Classes.Count: > 0 }
                or { Inputs: not null }
                or { Units: not null }
        )
        {
            add(
                $"{job.Canoe.Preset}|{job.Canoe.Inputs}|{string.Join(',', job.Canoe.Classes)}|{Path.GetFileName(job.Canoe.Stream)}|"
                    + $"{string.Join(',', job.Canoe.Units ?? [])}|{job.Canoe.WarmUp}"
            );

            // Borrowing ahead changes nothing that a site has learned.
            add(
                string.Join(
                    ',',
                    job.Canoe.Numbers.Where(static number => number.Key != "borrowsAhead")
                        .OrderBy(number => number.Key, StringComparer.Ordinal)
                        .Select(number => $"{number.Key}={number.Value:R}")
                )
            );
        }
    }
}
