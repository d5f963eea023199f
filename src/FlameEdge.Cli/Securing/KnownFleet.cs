namespace FlameEdge.Cli.Securing;

/// <summary>The folder of <c>fleet init</c> that a call of <c>topology acl</c> belongs to.</summary>
/// <param name="Folder">The path of the fleet's folder.</param>
/// <param name="IsWritten">True if the call writes this fleet's own rights file.</param>
internal sealed record KnownFleet(string Folder, bool IsWritten)
{
    /// <summary>The fleet's policy file.</summary>
    public string Policy => Path.Combine(Folder, FleetFolder.PolicyFile);

    /// <summary>The fleet whose rights file or policy is named; null if there is none.</summary>
    public static KnownFleet? Of(string? rightsFile, string? policyFile)
    {
        if (
            rightsFile is { Length: > 0 }
            && new FileInfo(rightsFile) is { Name: MosquittoFolder.Rights, Directory: { Name: FleetFolder.Broker, Parent: { } fleet } }
            && File.Exists(Path.Combine(fleet.FullName, FleetFolder.PolicyFile))
        )
        {
            return new(fleet.FullName, IsWritten: true);
        }

        return
            policyFile is { Length: > 0 }
            && new FileInfo(policyFile).DirectoryName is { } folder
            && File.Exists(Path.Combine(folder, FleetMembers.FileName))
            ? new(folder, IsWritten: false)
            : null;
    }

    /// <summary>Returns the stored members and the named ones. Reports the stored members that the command does not name.</summary>
    public FleetMembers MembersWith(FleetMembers named, TextWriter output)
    {
        var stored = FleetMembers.Read(Folder);
        if (stored.Without(named.Items()).Items() is { Count: > 0 } others)
        {
            var file = Path.Combine(Folder, FleetMembers.FileName);
            output.WriteLine($"{file} adds {string.Join(", ", others)}; `flame-edge fleet init --remove` removes one");
        }

        if (IsWritten && named.People.Concat(named.Sensors.Keys).Except(stored.Items(), StringComparer.Ordinal).Any())
        {
            output.WriteLine("new sensors and people get their logins with the next `flame-edge fleet init`");
        }

        return stored.With(named);
    }
}
