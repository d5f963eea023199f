using FlameEdge.Collaborative.Relative;

namespace FlameEdge.Collaborative.Live;

/// <summary>A live site's prediction for a row. It is compared with the label, which may arrive hours later.</summary>
/// <param name="Class">The class.</param>
/// <param name="Confidence">The probability of the class, in [0, 1].</param>
/// <param name="By">The class that each model predicted, by <see cref="Source"/>; −1 for a missing model.</param>
/// <param name="Helper">The neighbour that sent the borrowed model; null for none.</param>
internal readonly record struct Naming(int Class, float Confidence, (int Own, int Borrowed, int Past) By, string? Helper)
{
    /// <summary>True if the borrowed model predicts a class of which the site has had no label.</summary>
    public bool IsNew { get; init; }

    /// <summary>The neighbour whose model counted most; null for the site's own.</summary>
    public string? From { get; init; }

    /// <summary>
    /// True if the class is a guess: labels have not tested the borrowed model yet, or the network has not learned the class.
    /// </summary>
    public bool IsGuess { get; init; }

    /// <summary>The class that the network and the borrowed models predict, without relative specialists.</summary>
    public int ByNetwork { get; init; } = Class;

    /// <summary>The class that the relative specialists predict; −1 for none.</summary>
    public int BySpecialists { get; init; } = -1;

    /// <summary>The class that the site would predict without any neighbour.</summary>
    public int Alone { get; init; } = By.Own;

    /// <summary>The prediction of the relative specialists, or null if none evaluated the row.</summary>
    public RelativeNaming? Relative { get; init; }

    /// <summary>The neighbour from which the class is known, while no label here has confirmed it; else null.</summary>
    public string? KnownFrom { get; init; }

    /// <summary>How sure the borrowed model is of its class, in [0, 1].</summary>
    public float BorrowedConfidence { get; init; }
}
