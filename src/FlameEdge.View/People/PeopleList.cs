using FlameEdge.Diagnostics;
using FlameEdge.Live.People;

namespace FlameEdge.View.People;

/// <summary>The page's logins. Each question reads their file again, so a change counts at once. Thread-safe.</summary>
internal sealed class PeopleList
{
    private readonly string? _path;
    private readonly TextWriter _log;
    private readonly Lock _gate = new();
    private (string Text, IReadOnlyList<Person> People) _parsed = (string.Empty, []);
    private string? _problem;

    /// <param name="path">The file, which may be missing; null for a page without logins.</param>
    /// <param name="log">Gets a line if the file cannot be used.</param>
    public PeopleList(string? path, TextWriter log)
    {
        _path = path;
        _log = log;
    }

    /// <summary>All people; none while the file is damaged or cannot be read.</summary>
    public IReadOnlyList<Person> All
    {
        get
        {
            lock (_gate)
            {
                return _path is null ? [] : Read(_path);
            }
        }
    }

    public Person? Find(string name) => All.FirstOrDefault(person => person.IsCalled(name));

    private IReadOnlyList<Person> Read(string path)
    {
        try
        {
            var text = PeopleFile.ReadText(path);
            if (text != _parsed.Text)
            {
                _parsed = (text, PeopleFile.Parse(text, path));
            }

            _problem = null;
            return _parsed.People;
        }
        catch (TopologyException error)
        {
            if (error.Message != _problem)
            {
                _problem = error.Message;
                _log.WriteLine($"The dashboard accepts no logins: {error.Message}");
            }

            return [];
        }
    }
}
