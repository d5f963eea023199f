using System.Diagnostics.CodeAnalysis;
using FlameEdge.FromCode;

namespace FlameEdge;

/// <content>Predicts rows of a program's own types.</content>
public sealed partial class FlameEdgeModel
{
    /// <summary>Predicts the class or the measured values of a row of your own type.</summary>
    /// <inheritdoc cref="Predict(IReadOnlyDictionary{string, object})"/>
    /// <typeparam name="TRow">
    /// A type with a public property for each of <see cref="Features"/>. Or any dictionary, JSON object or <c>IDataRecord</c>.
    /// </typeparam>
    /// <param name="row">The row. Its names may differ from the columns in case, and other values are ignored.</param>
    public Prediction Predict<[DynamicallyAccessedMembers(RecordRows.Members)] TRow>(TRow row) => Predict(RecordRows.Of(row));
}
