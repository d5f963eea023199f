using System.Text.Json;
using FlameEdge.Testing;

namespace FlameEdge.Reference.Tests;

/// <summary>job-file.md: the schema of job files, which editors show too.</summary>
internal static class JobFilePage
{
    public static string Write()
    {
        using var schema = JsonDocument.Parse(File.ReadAllText(Path.Combine(SharedData.RepositoryRoot, "docs", "job.schema.json")));
        var page = new Markdown("Keys of a job file", "docs/job.schema.json");
        page.Paragraph(
            "A job file is YAML or JSON. [job-file.md](../job-file.md) shows how to write one. Editors that know JSON Schema "
                + "read these texts from [job.schema.json](../job.schema.json)."
        );
        page.Paragraph(
            """
            - Every value may be, or contain, a parameter: `${name}`.
            - Names of roles, channels, groups and datasets have 1 to 36 of `a-z`, `0-9` and dashes. `here`, `spec`, `state`, `round` and `event` are taken.
            - Keys that start with `//` are comments.
            - Relative paths start at the folder of the job file.
            - YAML anchors, aliases, tags and second documents are refused.
            """
        );
        new SchemaPage(schema.RootElement).Write(page, "job", "Top level");
        return page.ToString();
    }
}
