using FlameEdge.Control.Content;
using FlameEdge.Control.Jobs.Controlling;
using FlameEdge.Control.Jobs.Life;

namespace FlameEdge.Control.Jobs.Agents;

/// <summary>The configurations of retired agents. They are content, so that backups and standbys have them too.</summary>
internal sealed class KeptConfigs
{
    /// <summary>The most configurations. Their list is a part of the state that each review compares.</summary>
    public const int MaxCount = 2000;

    /// <summary>The most bytes of all configurations: 256 of the largest size.</summary>
    public const int MaxBytes = 16 << 20;

    private readonly List<KeptConfig> _kept = [];
    private readonly List<(string Hash, byte[] Content)> _unstored = [];
    private readonly SortedDictionary<string, string> _heirs = new(StringComparer.Ordinal);
    private bool _hasWaste;

    /// <summary>The configurations, oldest first.</summary>
    public IReadOnlyList<KeptConfig> All => _kept;

    /// <summary>The replacements that may still need the configuration, by the name of the former agent.</summary>
    public IDictionary<string, string> Heirs => _heirs;

    public KeptConfig? Find(string agent) => _kept.Find(config => config.Agent == agent);

    /// <summary>Restores the stored list.</summary>
    public void Load(ControllerMemory memory)
    {
        _kept.AddRange(memory.KeptConfigs?.Where(static config => config is { Agent: not null, Hash: not null }) ?? []);
        foreach (var (former, agent) in memory.ConfigHeirs ?? new Dictionary<string, string>())
        {
            _heirs[former] = agent;
        }
    }

    /// <summary>Adds the list to the state that is stored.</summary>
    public ControllerMemory AddTo(ControllerMemory memory) =>
        memory with
        {
            KeptConfigs = _kept.Count > 0 ? _kept : null,
            ConfigHeirs = _heirs.Count > 0 ? _heirs : null,
        };

    /// <summary>Keeps a message in place of the agent's earlier one. The next review stores it. Returns false if it is not new.</summary>
    public bool Keep(string agent, byte[] message)
    {
        var hash = ContentExchange.HashOf(message);
        if (Find(agent)?.Hash == hash)
        {
            return false;
        }

        Drop(agent);
        _kept.Add(new(agent, hash, message.Length));
        _unstored.Add((hash, message));
        return true;
    }

    public void Drop(string agent) => _hasWaste |= _kept.RemoveAll(config => config.Agent == agent) > 0;

    /// <summary>Hands the new messages to a review, and drops the oldest ones above the limits.</summary>
    public void Store(Effects effects)
    {
        effects.Content.AddRange(_unstored);
        while (_unstored.Count > 0 && (_kept.Count > MaxCount || _kept.Sum(static config => (long)config.Bytes) > MaxBytes))
        {
            effects.Warnings.Add(
                $"the configuration of the retired gateway {_kept[0].Agent} is deleted: "
                    + $"the controller keeps only the newest {MaxCount}, and at most {MaxBytes >> 20} MiB"
            );
            Drop(_kept[0].Agent);
        }

        _unstored.Clear();
        effects.HasWaste |= _hasWaste;
        _hasWaste = false;
    }
}
