namespace FlameEdge.Hosting;

/// <summary>A hosted service whose settings are checked before the host starts.</summary>
internal interface IStartChecked
{
    /// <summary>One message for each invalid setting. Each message names the key.</summary>
    IEnumerable<string> Faults();

    /// <summary>One sentence for each setting that has no effect, with its key. It is called only if no service has faults.</summary>
    IEnumerable<string> Warnings() => [];

    /// <summary>
    /// The names and folders that no other service of the host may use. Each has a description, such as <c>the name</c> or <c>the state
    /// folder</c>.
    /// </summary>
    IEnumerable<(string What, string Value)> Claims();
}
