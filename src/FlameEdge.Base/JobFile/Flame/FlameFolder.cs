using FlameEdge.JobFile.Checks;
using FlameEdge.JobFile.Reading;
using FlameEdge.Topology;

namespace FlameEdge.JobFile.Flame;

/// <summary>
/// Reads a job folder in Flame's unchanged format: <c>schema.json</c>, <c>job.json</c> with the specifications that it names, and
/// <c>datasets.json</c>.
/// </summary>
/// <seealso href="https://github.com/cisco-open/flame"/>
internal static class FlameFolder
{
    /// <summary>The file that identifies a Flame job folder.</summary>
    public const string SchemaFile = "schema.json";

    private static readonly string[] s_files = ["schema", "job", "dataSpec", "modelSpec"];

    /// <summary>True for a folder that holds a Flame job.</summary>
    public static bool IsOne(string folder) => File.Exists(Path.Combine(folder, SchemaFile));

    /// <summary>Reads the job; null if it has problems.</summary>
    /// <param name="folder">The path of the Flame job folder.</param>
    /// <param name="overrides">
    /// Values that override those in the files: <c>job.backend</c>, <c>schema.roles.trainer.…</c>, <c>modelSpec.hyperparameters.rounds</c>.
    /// </param>
    /// <param name="programs">The available programs, for a job that will run; null for a job that is only expanded.</param>
    /// <param name="problems">Receives problems and notes.</param>
    /// <param name="rolesHere">The roles whose workers run in this process, so their programs must be available; null for all.</param>
    public static JobSpec? Read(
        string folder,
        IReadOnlyList<SpecOverride> overrides,
        IReadOnlySet<string>? programs,
        SpecProblems problems,
        IReadOnlySet<RoleName>? rolesHere = null
    )
    {
        var schema = SpecFile.ReadJson<SpecMapping>(Path.Combine(folder, SchemaFile), "a mapping with roles and channels", problems);
        var job = SpecFile.ReadJson<SpecMapping>(Path.Combine(folder, "job.json"), "a mapping with a name", problems);
        var dataSpec = job is null
            ? null
            : Part<SpecSequence>(job, "dataSpec", folder, "a list of { role, datasetGroups }", isNeeded: true, problems);
        var modelSpec = job is null
            ? null
            : Part<SpecMapping>(job, "modelSpec", folder, "a mapping with hyperparameters", isNeeded: false, problems);
        if (schema is null || job is null || dataSpec is null || !problems.IsEmpty)
        {
            // Read the datasets anyway, so that all problems are reported at once.
            FlameDatasets.Read(folder, problems);
            return null;
        }

        Override(
            new(StringComparer.Ordinal)
            {
                ["schema"] = schema,
                ["job"] = job,
                ["dataSpec"] = dataSpec,
                ["modelSpec"] = modelSpec,
            },
            overrides,
            problems
        );
        var draft = new FlameReader(problems).Read(schema, job, dataSpec, modelSpec, FlameDatasets.Read(folder, problems));
        return JobAssembly.Assemble(draft, programs, problems, rolesHere);
    }

    /// <summary>Reads a specification that is either inline in the job, or in a file that the job names.</summary>
    private static T? Part<T>(SpecMapping job, string key, string folder, string wanted, bool isNeeded, SpecProblems problems)
        where T : SpecNode
    {
        switch (job[key])
        {
            case T inline:
                return inline;
            case { } other and not SpecScalar { IsNull: true }:
                problems.Add(other, $"job: {key} is {other.Kind}, but must be {wanted}");
                return null;
        }

        var path = job[$"{key}Path"] is SpecScalar { Text.Length: > 0 } given ? given.Text : $"{key}.json";
        if (path.Contains('\0', StringComparison.Ordinal))
        {
            problems.Add(job[$"{key}Path"]!, $"job: {key}Path contains a null character; name a file");
            return null;
        }

        var file = Path.Combine(folder, path);
        return isNeeded || job[$"{key}Path"] is not null || File.Exists(file) ? SpecFile.ReadJson<T>(file, wanted, problems) : null;
    }

    private static void Override(Dictionary<string, SpecNode?> files, IReadOnlyList<SpecOverride> overrides, SpecProblems problems)
    {
        if (overrides.Count == 0)
        {
            return;
        }

        var position = new SpecPosition("--set");
        var root = new SpecMapping(
            position,
            files.Where(file => file.Value is not null).Select(file => new SpecEntry(new(position, file.Key), file.Value!))
        );
        SpecOverrides.Apply(root, overrides, s_files, problems);
    }
}
