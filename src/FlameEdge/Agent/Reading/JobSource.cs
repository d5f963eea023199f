using System.Security.Cryptography;
using System.Text;
using FlameEdge.JobFile;
using FlameEdge.JobFile.Flame;
using FlameEdge.JobFile.Reading;
using FlameEdge.Topology;

namespace FlameEdge.Agent.Reading;

/// <summary>The result of reading a job: its plan, or the problems that prevent one.</summary>
/// <param name="Plan">The job with all its workers; null if the job was rejected.</param>
/// <param name="Found">Problems and notes, for standard error.</param>
/// <param name="Text">The file's tree with overrides and parameters applied; null for a folder in Flame's format.</param>
internal sealed record JobReading(JobPlan? Plan, SpecProblems Found, SpecNode? Text)
{
    /// <summary>The full path of the job's file; null if it has none, or several.</summary>
    public string? File { get; init; }

    /// <summary>The SHA-256 of that file; empty without one.</summary>
    public string Hash { get; init; } = string.Empty;
}

/// <summary>
/// Reads a job from a JSON file, a folder that holds one, or a folder in Flame's format. Also reads YAML if a YAML reader is given.
/// </summary>
/// <param name="yaml">Reads YAML (text, file, problems); null in the agent, which reads only JSON.</param>
/// <param name="kinds">The program's own kinds.</param>
internal sealed class JobSource(Func<string, string, SpecProblems, SpecNode?>? yaml, KindCatalog kinds)
{
    private readonly string[] _names = yaml is null ? ["job.json"] : ["job.yaml", "job.yml", "job.json"];

    /// <summary>Creates a reader for a program that adds no kinds of its own.</summary>
    /// <param name="yaml">Reads YAML (text, file, problems); null in the agent, which reads only JSON.</param>
    public JobSource(Func<string, string, SpecProblems, SpecNode?>? yaml)
        : this(yaml, new()) { }

    /// <summary>False in the agent, which reads only JSON.</summary>
    internal bool ReadsYaml => yaml is not null;

    /// <summary>Reads, checks and expands a job. Errors in the job never throw; the result lists them.</summary>
    /// <param name="path">
    /// A job file, a folder that holds <c>job.yaml</c>, <c>job.yml</c> or <c>job.json</c>, or a folder in Flame's format.
    /// </param>
    /// <param name="sets">Overrides, each <c>name=value</c>.</param>
    /// <param name="programs">The available programs, if the job is to run; null if it is only expanded.</param>
    /// <param name="rolesHere">
    /// The roles whose workers run in this process. Only their programs must be available. Null for all roles.
    /// </param>
    /// <param name="encoding">The encodings of the tables, where their datasets name none.</param>
    public JobReading Read(
        string path,
        IReadOnlyList<string> sets,
        IReadOnlySet<string>? programs,
        IReadOnlySet<RoleName>? rolesHere = null,
        string? encoding = null
    )
    {
        var found = new SpecProblems();
        var overrides = Overrides(sets, found);
        var (job, file) = found.IsEmpty ? ReadSpec(path, overrides, programs, rolesHere, encoding, found) : default;
        return job is null ? new(null, found, null) : (file ?? new(null, found, null)) with { Plan = Expansion.Expand(job) };
    }

    /// <summary>Reads, checks and expands a job text that has no folder.</summary>
    /// <param name="text">The job file's text.</param>
    /// <param name="name">The text's name in messages. Its extension selects YAML or JSON.</param>
    internal JobReading ReadText(string text, string name)
    {
        var found = new SpecProblems();
        var root = Tree(Encoding.UTF8.GetBytes(text), name, found);
        var job = root is null ? null : JobReader.Read(root, Path.DirectorySeparatorChar.ToString(), [], programs: null, kinds, found);
        return new(job is null ? null : Expansion.Expand(job), found, job is null ? null : root);
    }

    private (JobSpec? Job, JobReading? File) ReadSpec(
        string path,
        IReadOnlyList<SpecOverride> overrides,
        IReadOnlySet<string>? programs,
        IReadOnlySet<RoleName>? rolesHere,
        string? encoding,
        SpecProblems found
    )
    {
        if (path.Length == 0 || path.Contains('\0', StringComparison.Ordinal) || !Path.Exists(path))
        {
            found.Add(
                new SpecPosition(path.Length == 0 ? "(empty path)" : path),
                "this path does not exist; give a job file, or a folder that contains one"
            );
            return default;
        }

        if (!Directory.Exists(path))
        {
            return IsPartOfFlame(path)
                ? (FlameFolder.Read(Path.GetDirectoryName(path)!, overrides, programs, found, rolesHere), null)
                : ReadFile(path, overrides, programs, rolesHere, encoding, found);
        }

        if (FlameFolder.IsOne(path))
        {
            return (FlameFolder.Read(path, overrides, programs, found, rolesHere), null);
        }

        if (_names.Select(name => Path.Combine(path, name)).FirstOrDefault(File.Exists) is { } file)
        {
            return ReadFile(file, overrides, programs, rolesHere, encoding, found);
        }

        // The agent cannot read YAML. Trying anyway produces the message that explains what to do.
        if (Path.Combine(path, "job.yaml") is var unread && File.Exists(unread))
        {
            return ReadFile(unread, overrides, programs, rolesHere, encoding, found);
        }

        found.Add(
            new SpecPosition(path),
            $"this folder contains no job; put {_names[0]} there, or Flame's {FlameFolder.SchemaFile} with job.json"
        );
        return default;
    }

    private static bool IsPartOfFlame(string path) =>
        Path.GetFileName(path) is FlameFolder.SchemaFile or "job.json" && FlameFolder.IsOne(Path.GetDirectoryName(path) ?? "");

    private (JobSpec? Job, JobReading? File) ReadFile(
        string path,
        IReadOnlyList<SpecOverride> overrides,
        IReadOnlySet<string>? programs,
        IReadOnlySet<RoleName>? rolesHere,
        string? encoding,
        SpecProblems found
    )
    {
        if (ReadTree(path, found) is not ({ } bytes, { } root))
        {
            return default;
        }

        var folder = Path.GetDirectoryName(Path.GetFullPath(path)) ?? Path.DirectorySeparatorChar.ToString();
        var file = new JobReading(null, found, root)
        {
            File = Path.GetFullPath(path),
            Hash = Convert.ToHexStringLower(SHA256.HashData(bytes)),
        };
        return (JobReader.Read(root, folder, overrides, programs, kinds, found, rolesHere, encoding), file);
    }

    private (byte[]? Bytes, SpecNode? Root) ReadTree(string path, SpecProblems found)
    {
        if (LargeJobFile.FaultOf(path) is { } fault)
        {
            found.Add(new SpecPosition(path), fault);
            return default;
        }

        try
        {
            return SpecFile.ReadBytes(path, found) is { } bytes ? (bytes, Tree(bytes, path, found)) : default;
        }
        catch (OutOfMemoryException)
        {
            found.Add(new SpecPosition(path), $"this file is too large for a job in this program's memory; {LargeJobFile.Remedy}");
            return default;
        }
    }

    private SpecNode? Tree(ReadOnlySpan<byte> bytes, string path, SpecProblems found)
    {
        if (!JsonFile.IsText(bytes))
        {
            found.Add(new SpecPosition(path), JsonFile.NoText);
            return null;
        }

        if (IsJson(bytes, path))
        {
            return JsonSpecReader.Read(bytes, path, found);
        }

        if (yaml is null)
        {
            found.Add(
                new SpecPosition(path),
                "this is not JSON, and a gateway reads only JSON; write the job with `flame-edge job json JOB` and give that file"
            );
            return null;
        }

        return yaml(Encoding.UTF8.GetString(bytes), path, found);
    }

    private static bool IsJson(ReadOnlySpan<byte> bytes, string path) =>
        Path.GetExtension(path).ToLowerInvariant() switch
        {
            ".json" => true,
            ".yaml" or ".yml" => false,
            _ => bytes.TrimStart(" \t\r\n"u8).StartsWith("{"u8),
        };

    /// <summary>Reads overrides, each <c>name=value</c>.</summary>
    internal List<SpecOverride> Overrides(IReadOnlyList<string> sets, SpecProblems found)
    {
        var overrides = new List<SpecOverride>(sets.Count);
        foreach (var set in sets)
        {
            var position = new SpecPosition($"--set {set}");
            var at = set.IndexOf('=', StringComparison.Ordinal);
            if (at <= 0)
            {
                found.Add(position, "write name=value");
            }
            else if (Value(set[(at + 1)..], position, found) is { } value)
            {
                overrides.Add(new(set[..at], value));
            }
        }

        return overrides;
    }

    /// <summary>Parses the value of an override: a single value, or a list or mapping in brackets.</summary>
    private SpecNode? Value(string text, SpecPosition position, SpecProblems found)
    {
        if (!text.StartsWith('[') && !text.StartsWith('{'))
        {
            return new SpecScalar(position, text, isQuoted: true);
        }

        return yaml is null ? JsonSpecReader.Read(Encoding.UTF8.GetBytes(text), position.File, found) : yaml(text, position.File, found);
    }
}
