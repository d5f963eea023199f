namespace FlameEdge.Cli.Tests.CExport;

/// <summary>What a header has computed for one row or window. Only a window has features.</summary>
internal sealed record CRow(int Result, float[] Scores, float[] Features);
