using FlameEdge.Collaborative.Boosting;
using FlameEdge.Collaborative.Directory;
using FlameEdge.Collaborative.Snapshots;
using FlameEdge.Collaborative.Streams;

namespace FlameEdge.Collaborative;

/// <summary>The role's view of a site, for classes or values. A site learns, reports its knowledge and gives it to other sites.</summary>
internal interface ISite : ITarget, IRevoking, IRemembered
{
    /// <summary>The site's name.</summary>
    string Name { get; }

    /// <summary>The number of batches learned.</summary>
    long Batches { get; }

    /// <summary>False while the site must not ask for help.</summary>
    bool IsAsking { set; }

    /// <summary>Processes one batch: predicts its rows, rates and installs specialists, requests help, and learns.</summary>
    SiteStep Learn(Batch batch);

    /// <summary>Scores the site on held-out rows.</summary>
    SiteScore Score(TestRows rows);

    /// <summary>Returns the record that the site sends to the directory.</summary>
    SiteRecord Record();

    /// <summary>Returns the packet for a request, or null if the site knows too little.</summary>
    byte[]? Help(KnowledgeRequest request);
}

/// <summary>The part of a site that receives help.</summary>
internal interface ITarget
{
    /// <summary>The active specialists, by label or region.</summary>
    IEnumerable<(int Label, PacketOrigin Origin)> Specialists { get; }

    /// <summary>Queues a packet for the next batch.</summary>
    void Deliver(ReadOnlySpan<byte> packet, string helper);

    /// <summary>Records that no site can help with this label now.</summary>
    void Decline(ulong labelId);

    /// <summary>Rejects a helper's packet for this label. The next helper is asked at once.</summary>
    void Pass(ulong labelId, string helper);
}

/// <summary>The part of a site that removes the knowledge of revoked models.</summary>
internal interface IRevoking
{
    /// <summary>The hashes of the revoked models.</summary>
    IReadOnlyCollection<ulong> Revoked { get; }

    /// <summary>True if knowledge received from <paramref name="helper"/> was extracted from this model.</summary>
    bool Descends(ulong modelHash, string helper);

    /// <summary>Removes the knowledge that was extracted from a model, and accepts no more of it.</summary>
    void Revoke(ulong modelHash);
}

/// <summary>The score of a site. Only one of the two values is set.</summary>
/// <param name="Accuracy">For classes: the mean recall over the scored classes, in [0, 1].</param>
/// <param name="Error">
/// For values: the mean absolute error, averaged over the regions present, in the unit in which the values are learned.
/// </param>
internal readonly record struct SiteScore(double? Accuracy, double? Error);
