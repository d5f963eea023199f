using System.Buffers;
using System.Text;
using FlameEdge.Client.Jobs;
using FlameEdge.Diagnostics;
using FlameEdge.Running;
using FlameEdge.State;
using FlameEdge.Topology;

namespace FlameEdge.Cli.Learning;

/// <summary>The file of a dataset's job. A file that the user has changed is never overwritten.</summary>
/// <param name="folder">The folder that holds the file.</param>
internal sealed class LearnFile(string folder, string dataset)
{
    /// <summary>The file's path, as messages show it.</summary>
    public string Path { get; } = System.IO.Path.Combine(folder, $"{dataset}.yaml");

    /// <summary>True if the file exists, and its text is not one that <c>learn</c> writes.</summary>
    public bool IsChanged =>
        File.Exists(Path)
        && File.ReadAllText(Path).ReplaceLineEndings("\n") is var text
        && text != SensorJob.Yaml(dataset, isShared: false)
        && text != SensorJob.Yaml(dataset, isShared: true)
        && text != SensorJob.Yaml(dataset, isShared: true, isRaw: true)
        && text != SensorJob.OfMedia(dataset, SampleFormats.Pictures)
        && text != SensorJob.OfMedia(dataset, SampleFormats.Sound)
        && text != SensorJob.FormerShared(dataset);

    /// <summary>Writes the job unless the user has changed the file, and then reads the file.</summary>
    /// <exception cref="TopologyException">The changed file has a mistake, or is another job.</exception>
    /// <exception cref="StateException">The file cannot be written.</exception>
    public JobParcel Prepare(bool isShared, Func<bool, string> jobOf)
    {
        if (!IsChanged)
        {
            var text = Encoding.UTF8.GetBytes(jobOf(isShared));
            Directory.CreateDirectory(folder);
            DurableFile.Write(System.IO.Path.GetFullPath(Path), new ReadOnlySequence<byte>(text));
        }

        var parcel = JobParcel.Read(Path, isWithData: false);
        if (parcel.Job.Value != dataset)
        {
            throw new TopologyException(
                $"{Path} has the job '{parcel.Job}', and monitors use the model '{dataset}'. "
                    + $"Write 'job: {dataset}' there, or delete the file"
            );
        }

        return isShared && Control.Jobs.Texts.JobText.IsLive(parcel.Text)
            ? throw new TopologyException(
                $"{Path} has your changes, and is not a job with a shared model. Delete it, or leave out --shared"
            )
            : parcel;
    }
}
