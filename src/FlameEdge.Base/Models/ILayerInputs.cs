namespace FlameEdge.Models;

/// <summary>A trainer that can record the input of a layer, also if no tap point has that value.</summary>
internal interface ILayerInputs
{
    /// <summary>The input of the layer whose output is this one of <see cref="IGradientSource.TapPoints"/>.</summary>
    TapPoint InputOf(int point);
}
