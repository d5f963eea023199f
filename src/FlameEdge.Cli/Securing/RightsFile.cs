using System.Text;
using FlameEdge.Agent.Files;
using FlameEdge.Diagnostics;
using FlameEdge.Files;
using FlameEdge.Mqtt.Access;
using FlameEdge.Mqtt.Access.Files;
using FlameEdge.State;

namespace FlameEdge.Cli.Securing;

/// <summary>A broker's rights file. It is replaced in one step, and keeps the owner and mode that the broker needs.</summary>
internal sealed class RightsFile(string path, IAccessWriter writer)
{
    /// <summary>Writes the rights of a list, and reports what it keeps and removes of the former file.</summary>
    /// <exception cref="TopologyException">The broker would reject the new file.</exception>
    /// <exception cref="StateException">The file cannot be read or written.</exception>
    public void Rewrite(AccessList list, string prefix, bool removesOthers, TextWriter output)
    {
        if (path.Length == 0)
        {
            throw new TopologyException("--out is empty: name the rights file, or leave the option out");
        }

        // A pipe or a terminal has no former text and cannot be replaced.
        if (path is "/dev/stdout" or "/dev/stderr" || FileOwner.Of(path) is { IsFile: false })
        {
            Guard(() => BusyFile.Retry(() => File.WriteAllText(path, writer.Write(list))));
            return;
        }

        var former = string.Empty;
        Guard(() => former = File.Exists(path) ? File.ReadAllText(path) : former);
        var rewrite = RightsRewrite.Of(writer, list, former, prefix, removesOthers);
        RequireValid(rewrite.Text);
        var copy = $"{path}.old";
        if (rewrite.Losses.Count > 0)
        {
            Guard(() => Put(copy, former));
        }

        Replace(rewrite.Text);
        foreach (var line in rewrite.Notes.Concat(rewrite.Losses.Select(loss => $"removed {loss}. The former file is {copy}")))
        {
            output.WriteLine($"{path}: {line}");
        }
    }

    /// <summary>Replaces the file's text.</summary>
    /// <exception cref="TopologyException">The broker would reject the text.</exception>
    /// <exception cref="StateException">The file cannot be written.</exception>
    public void Replace(string text)
    {
        RequireValid(text);
        Guard(() => Put(File.Exists(path) ? File.ResolveLinkTarget(path, returnFinalTarget: true)?.FullName ?? path : path, text));
    }

    // Other brokers keep their former rights when they reject a file.
    private void RequireValid(string text)
    {
        if (writer is MosquittoAccess)
        {
            MosquittoFormat.RequireValid(text, path);
        }
    }

    private void Put(string target, string text)
    {
        var temporary = $"{target}.{Guid.NewGuid():n}.tmp";
        try
        {
            // The file can hold passwords, so the new one is never open to more users than the former one.
            var options = new FileStreamOptions { Mode = FileMode.CreateNew, Access = FileAccess.Write };
            if (!OperatingSystem.IsWindows() && File.Exists(path))
            {
                options.UnixCreateMode = File.GetUnixFileMode(path);
            }

            using (var stream = new FileStream(temporary, options))
            {
                stream.Write(Encoding.UTF8.GetBytes(text));
                stream.Flush(flushToDisk: true);
            }

            if (!OperatingSystem.IsWindows() && options.UnixCreateMode is { } mode)
            {
                File.SetUnixFileMode(temporary, mode); // The umask may have removed some permissions.
            }

            if (FileOwner.Of(path) is { } former && former.Owner != FileOwner.Of(temporary)?.Owner)
            {
                FileOwner.Give(temporary, former.Owner);
            }

            Rename.File(temporary, target, overwrite: true);
        }
        finally
        {
            DurableFile.TryDelete(temporary);
        }
    }

    private void Guard(Action use)
    {
        try
        {
            use();
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or StateException)
        {
            throw new StateException(
                $"the rights file {path} was not changed: {error.Message.TrimEnd('.')}. "
                    + "Check that its folder exists, and call the command as a user who owns the file and may write the folder",
                error
            );
        }
    }
}
