using FlameEdge.Topology;

namespace FlameEdge.Models.Loops;

/// <summary>Adds training loops of your own.</summary>
public static class TrainerKinds
{
    /// <summary>Gives a loop a name in job files: <c>model: { kind: own, trainer: NAME }</c>.</summary>
    /// <param name="owner">The catalog of roles, the options of a job, or a host's builder.</param>
    /// <param name="name">The trainer's name: 1 to 36 characters of a-z, 0-9 and dashes.</param>
    /// <param name="create">Creates the loop of one worker. Several workers may call it at the same time.</param>
    /// <exception cref="ArgumentException">The name is taken, or not valid in a job file.</exception>
    public static T AddTrainer<T>(this T owner, string name, Func<TrainerSite, OwnTrainer> create)
        where T : IKindOwner
    {
        ArgumentNullException.ThrowIfNull(create);
        owner.Kinds.Add<OpenLoop>(BuiltInKinds.Trainer, name, site => new DelegateLoop(site, create));
        return owner;
    }
}
