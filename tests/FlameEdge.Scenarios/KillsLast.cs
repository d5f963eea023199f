using Xunit.Sdk;
using Xunit.v3;

[assembly: TestCollectionOrderer(typeof(FlameEdge.Scenarios.KillsLast))]

namespace FlameEdge.Scenarios;

/// <summary>Runs the tests first that do without the native agent, which <c>./test all</c> is still publishing when they begin.</summary>
public sealed class KillsLast : ITestCollectionOrderer
{
    private static readonly string[] s_first = [".Samples.", ".Curves.", ".Learning.", ".Fleet."];

    public IReadOnlyCollection<TTestCollection> OrderTestCollections<TTestCollection>(IReadOnlyCollection<TTestCollection> testCollections)
        where TTestCollection : ITestCollection =>
        [
            .. testCollections
                .OrderBy(collection =>
                    s_first.Any(part => collection.TestCollectionDisplayName.Contains(part, StringComparison.Ordinal)) ? 0 : 1
                )
                .ThenBy(collection => collection.TestCollectionDisplayName, StringComparer.Ordinal),
        ];
}
