using FlameEdge.Collaborative.Relative;

namespace FlameEdge.Collaborative.Live;

/// <summary>What a live site makes of a row. It is given back with the label, hours later too.</summary>
/// <param name="Class">The class.</param>
/// <param name="Confidence">Its share of the whole, in [0, 1].</param>
/// <param name="By">The class that each model named, by <see cref="Source"/>; −1 for one that was not there.</param>
/// <param name="Helper">Who sent the borrowed model; null for none.</param>
internal readonly record struct Naming(int Class, float Confidence, (int Own, int Borrowed, int Past) By, string? Helper)
{
    /// <summary>True where the borrowed model names a class of which the site has had no label.</summary>
    public bool IsNew { get; init; }

    /// <summary>The neighbour whose model counted most; null for the site's own.</summary>
    public string? From { get; init; }

    /// <summary>
    /// True if the class is a guess: labels have not tested the borrowed model yet, or the network has not learned the class.
    /// </summary>
    public bool IsGuess { get; init; }

    /// <summary>The class by the network and the lent models, without relative specialists.</summary>
    public int ByNetwork { get; init; } = Class;

    /// <summary>The class by the relative specialists; −1 for none.</summary>
    public int BySpecialists { get; init; } = -1;

    /// <summary>The class that the site would name without any neighbour.</summary>
    public int Alone { get; init; } = By.Own;

    /// <summary>What the relative specialists make of the row; null if none looked at it.</summary>
    public RelativeNaming? Relative { get; init; }

    /// <summary>The neighbour from which the class is known, while no label here has confirmed it; else null.</summary>
    public string? KnownFrom { get; init; }

    /// <summary>How sure the borrowed model is of its class, in [0, 1].</summary>
    public float BorrowedConfidence { get; init; }
}
