using System.Text;
using FlameEdge.Cli.Service;
using FlameEdge.Diagnostics;
using FlameEdge.Files;
using FlameEdge.Live.People;
using FlameEdge.State;

namespace FlameEdge.Cli.People;

/// <summary>Changes a file of people. The page never sees half a change, and only the file's owner can read it.</summary>
/// <param name="service">The machine whose service must own the file; null for a file of the present user.</param>
internal sealed class PeopleBook(string path, ServiceMachine? service = null)
{
    public string Path => path;

    /// <summary>The logins of a machine's service.</summary>
    /// <exception cref="TopologyException">The user is not root, or there is no service.</exception>
    public static PeopleBook Of(ServiceMachine machine)
    {
        machine.Require("manage the people of");
        return Directory.Exists(machine.Folder.Root)
            ? new(machine.Folder.People, machine)
            : throw new TopologyException("the service has not run yet; start it with 'flame-edge service install', then add people");
    }

    public List<Person> Read() => PeopleFile.Parse(PeopleFile.ReadText(path), path);

    /// <exception cref="TopologyException">There is no such person.</exception>
    public Person Find(string name) =>
        Read().Find(person => person.IsCalled(name))
        ?? throw new TopologyException($"there is no '{name}' in {path}; 'flame-edge people list' shows the names");

    /// <exception cref="TopologyException">This person cannot be added.</exception>
    public void CheckNew(string name)
    {
        var problem = Read() switch
        {
            _ when !PersonName.IsValid(name) => PersonName.Form,
            var all when all.Exists(person => person.IsCalled(name)) => $"'{name}' is in {path} already; use 'flame-edge people change'",
            { Count: >= PeopleFile.MaxPeople } => $"{path} has {PeopleFile.MaxPeople} people, which is the limit; remove one first",
            _ => null,
        };
        if (problem is not null)
        {
            throw new TopologyException(problem);
        }
    }

    public Task AddAsync(Person person) =>
        WriteAsync(() =>
        {
            CheckNew(person.Name);
            return [.. Read(), person];
        });

    /// <param name="change">Returns the changed person, or null to remove the person.</param>
    public Task ChangeAsync(string name, Func<Person, Person?> change) =>
        WriteAsync(() =>
        {
            var known = Find(name);
            return [.. Read().Select(person => person == known ? change(person) : person).OfType<Person>()];
        });

    private static FileStream Create(string file)
    {
        var options = new FileStreamOptions { Mode = FileMode.CreateNew, Access = FileAccess.Write };
        if (!OperatingSystem.IsWindows())
        {
            options.UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite;
        }

        return new(file, options);
    }

    // Only one command can create the next file, so no change overwrites another one.
    private async Task WriteAsync(Func<Person[]> changed)
    {
        var next = $"{path}.next";
        var ownsNext = false;
        try
        {
            new FileInfo(path).Directory?.Create();
            await using (var file = Create(next))
            {
                ownsNext = true;
                await file.WriteAsync(Encoding.UTF8.GetBytes(PeopleFile.TextOf(changed())));
                await file.FlushAsync();
                RandomAccess.FlushToDisk(file.SafeFileHandle);
            }

            await (service?.DoAsync("chown", "-h", $"{ServiceMachine.User}:", next) ?? Task.CompletedTask);
            Rename.File(next, path, overwrite: true);
            ownsNext = false;
            DurableFile.FlushFolderOf(path);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            var advice =
                !ownsNext && File.Exists(next) ? $"If no other command changes it, delete {next}." : "Check the folder and the disk.";
            throw new StateException($"{path} cannot be written: {error.Message} {advice}", error);
        }
        finally
        {
            if (ownsNext)
            {
                DurableFile.TryDelete(next);
            }
        }
    }
}
