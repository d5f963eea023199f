using FlameEdge.Agent.Serving;
using FlameEdge.Testing;
using FlameEdge.Topology;
using Microsoft.Extensions.Logging.Abstractions;

namespace FlameEdge.Agent.Tests;

/// <summary>Where an agent keeps what a job brings.</summary>
public class JobFoldersTests
{
    [Fact]
    public void A_file_that_a_job_brings_has_a_full_path_though_the_state_folder_has_none()
    {
        using var folder = new TemporaryFolder();
        var folders = new JobFolders(Path.GetRelativePath(Directory.GetCurrentDirectory(), folder["jobs"]), NullLogger.Instance);

        Assert.Equal(folder["jobs", "demo.1a2b", "files", "rows.csv"], folders.FileOf(new JobKey(new JobId("demo"), "1a2b"), "rows.csv"));
    }
}
