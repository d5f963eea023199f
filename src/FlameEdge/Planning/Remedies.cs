namespace FlameEdge.Planning;

/// <summary>Words the planner's advice for one interface: as options of the tool, or as C#.</summary>
internal abstract class Remedies
{
    /// <summary>The instruction that makes a setting, such as "add --ignore speed".</summary>
    public abstract string Of(Setting setting);

    /// <summary>The option or parameter with which users give this part of a request.</summary>
    public abstract string NameOf(RequestPart part);

    /// <summary>The message of a file's reader, which names keys of a job file.</summary>
    public virtual string OfReader(string message) => message;
}
